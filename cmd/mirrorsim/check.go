package main

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"mirrorsim/scenarios/report"
)

// aHistory is what check judges.
const aHistory = "a history written by run --history FILE, or - for standard input"

func checkCommand(asJSON *bool) *cobra.Command {
	var verbose, strict bool
	c := &cobra.Command{
		Use:   "check HISTORY",
		Short: "Check the properties of a recorded event history",
		Long: `Run every property checker over a history: one written by "run --history", or one converted from the logs of
another system. HISTORY is a file, or - for standard input. docs/file-formats.md describes the format.

A property that the history never tests is reported as not exercised. The result is inconclusive if the history
writes no record, has events of an unknown kind, exercises no property, or lacks the "end" line that the end-of-run checks
need. Records that a failover or failback loses are printed, and do not change the exit status.

` + exitStatusHelp,
		Example: "  mirrorsim run F4 --history f4.jsonl\n  mirrorsim check f4.jsonl\n  my-converter broker-logs | mirrorsim check - --json",
		Args:    arguments(1, 1),
		RunE: func(c *cobra.Command, args []string) error {
			return interruptible(c, func(ctx context.Context, out, _ io.Writer) error {
				return check(ctx, args[0], c.InOrStdin(), out, *asJSON, verbose, strict)
			})
		},
	}
	c.Flags().BoolVarP(&verbose, "verbose", "v", false, "print every violation, property and lost record")
	c.Flags().BoolVar(&strict, "strict", false, "exit 4 on any warning, such as skipped checks, no records, or an excused property")
	return c
}

// check judges the history in a file, or in, which is standard input.
func check(ctx context.Context, name string, in io.Reader, out io.Writer, asJSON, verbose, strict bool) error {
	if name != "-" {
		file, err := os.Open(name)
		if err != nil {
			return unreadable(name, aHistory, err)
		}
		defer file.Close()
		in = file
	} else {
		name = "standard input"
	}
	r, err := report.CheckHistory(ctx, name, in, true)
	if errors.As(err, new(*fs.PathError)) {
		return unreadable(name, aHistory, err)
	}
	if err != nil {
		return err
	}
	r.Strict = strict
	printer := report.Printer{Verbose: verbose, MaxLines: screenLines - 2}
	printReport(out, asJSON, r.Report(name), strings.TrimSuffix(name+": "+r.About, ": ")+"\n\n"+printer.HistoryText(r))
	return exitWith(r.ExitStatus())
}
