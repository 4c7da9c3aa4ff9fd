package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"mirrorsim/cmd/mirrorsim/internal/memory"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/explore"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// The exit statuses, besides those of a verdict.
const (
	exitBadInput = 2
	exitInternal = 3
	exitUnknown  = 4 // of a command that was stopped before there was a verdict
)

const exitStatusHelp = "Exit status: 0 passed, 1 failed, 2 bad input, 3 internal error, 4 inconclusive or interrupted."

const protocolHelp = `The default --protocol is aligned, which is the closest to real brokers. hardened has all our fixes, and is the
default of "plan".`

const outputHelp = `An output replaces only an empty file, or an unedited one of its own kind, which has a valid checksum. If the file
changes during the command, the output is saved beside it, as in small.new.scn, and the exit status is 2.`

// status is an error that has been told already and only sets the exit status.
type status int

func (s status) Error() string { return fmt.Sprint("exit status ", int(s)) }

// exitWith returns the error that sets an exit status, or nil for 0.
func exitWith(code int) error {
	if code == 0 {
		return nil
	}
	return status(code)
}

func main() {
	args := os.Args[1:]
	memory.Guard(func(limit uint64) {
		err := fmt.Errorf("%.300q needs more memory than the limit of %d MiB allows; raise ulimit -v, or use a smaller input or fewer jobs",
			strings.Join(args, " "), limit>>20)
		tellError(err, slices.Contains(args, "--json"), os.Stdout, os.Stderr)
		os.Exit(exitBadInput)
	})
	os.Exit(execute(context.Background(), args, os.Stdout, os.Stderr))
}

// internal tells whether an error is a fault of this program.
func internal(err error) bool {
	return errors.As(err, new(*runner.PanicError)) || errors.As(err, new(*explore.UnrepeatedError))
}

// execute runs one command line and returns its exit status. Canceling the context acts like Ctrl-C.
func execute(ctx context.Context, args []string, out, diag io.Writer) int {
	if word := redirectedInto(args, out, diag); word != "" {
		for _, w := range []io.Writer{diag, out} {
			if redirectedInto(args, w) == "" { // even the refusal would damage the file
				w = &escapingWriter{w: w}
				fmt.Fprintf(w, "mirrorsim: the command's redirected output would overwrite %s; use a different path\n", word)
				break
			}
		}
		return exitBadInput
	}
	checked := &checkedWriter{w: out}
	code := dispatch(ctx, args, &escapingWriter{w: checked}, &escapingWriter{w: diag})
	if checked.err != nil && code != exitInternal {
		fmt.Fprintf(diag, "mirrorsim: cannot write to standard output: %v\n", reason(checked.err))
		return exitBadInput
	}
	return code
}

// dispatch runs the command and turns its error or panic into an exit status.
func dispatch(ctx context.Context, args []string, out, diag io.Writer) (code int) {
	defer func() {
		if p := recover(); p != nil {
			fmt.Fprintf(diag, "mirrorsim: internal error: %v\nThis is a bug in mirrorsim, not in the protocol under test.\n", p)
			code = exitInternal
		}
	}()
	asJSON := new(bool)
	*asJSON = slices.Contains(args, "--json") // also for a command line that does not parse
	root := rootCommand(asJSON)
	root.SetArgs(args)
	root.SetOut(out)
	root.SetErr(diag)
	refuseUnknown(root) // after SetOut: it creates the completion command, which keeps the writer it finds
	err := root.ExecuteContext(ctx)
	var told status
	switch {
	case err == nil:
		return 0
	case errors.As(err, &told):
		return int(told)
	case internal(err):
		panic(err)
	}
	tellError(err, *asJSON, out, diag)
	return exitBadInput
}

// rootCommand is the command with all that it has.
func rootCommand(asJSON *bool) *cobra.Command {
	root := &cobra.Command{
		Use:   "mirrorsim",
		Short: "A deterministic testbed for Kafka cluster mirroring (KIP-1279)",
		Long: `mirrorsim runs Kafka cluster mirroring (KIP-1279) on simulated clusters, injects faults, and checks that
failover and failback keep the logs correct. Every run is repeatable. Start with:

  mirrorsim run                                        watch a failover and a failback
  mirrorsim run mine.scn                               check that a runbook is safe
  mirrorsim run abort-that-failed --protocol aligned   reproduce a known flaw
  mirrorsim scenarios list                             list the built-in scenarios
  mirrorsim sweep --faults light --protocol hardened   check 500 random scenarios
  mirrorsim plan --example                             print a failover plan to adapt to your clusters

` + protocolHelp + `

` + outputHelp + `

` + exitStatusHelp,
		Args:              cobra.ArbitraryArgs, // so that commandMissing sees them
		RunE:              commandMissing,
		PersistentPreRunE: checkCommandLine,
		Version:           runner.Version, // enables --version, which prints versionTemplate
		SilenceErrors:     true,
		SilenceUsage:      true,
	}
	root.SetVersionTemplate(versionTemplate)
	root.PersistentFlags().BoolVar(asJSON, "json", *asJSON, "print JSON instead of text")
	group := func(title string, commands ...func(*bool) *cobra.Command) {
		root.AddGroup(&cobra.Group{ID: title, Title: title + ":"})
		for _, command := range commands {
			c := command(asJSON)
			c.GroupID = title
			root.AddCommand(c)
		}
	}
	group("Everyday commands", runCommand, sweepCommand, explainCommand, shrinkCommand, scenariosCommand, protocolsCommand, vectorsCommand)
	group("Real clusters", planCommand, auditCommand, brokersCommand, checkCommand)
	group("Deeper analysis", compareCommand, mergeCommand, doomCommand, exploreCommand)
	root.AddCommand(helpTopics()...)
	root.SetFlagErrorFunc(flagError)
	readIntegersAsDecimal(root)
	return root
}

var numberedGroup = regexp.MustCompile(`^[0-9a-f]{4}-[0-9]+$`)

// checkCommandLine runs before every command.
func checkCommandLine(c *cobra.Command, args []string) error {
	if err := nothingEmpty(c, args); err != nil {
		return err
	}
	// Commands allocate per job. Results do not depend on the number of jobs, so an absurd one is lowered and not refused.
	const maxJobs = 1024
	if jobs, err := c.Flags().GetInt("jobs"); err == nil && jobs > maxJobs {
		if err := c.Flags().Set("jobs", fmt.Sprint(maxJobs)); err != nil {
			return err
		}
	}
	// A sweep numbers the groups that share a hash. One run has only the hash.
	if group, err := c.Flags().GetString("group"); err == nil && numberedGroup.MatchString(group) {
		if err := c.Flags().Set("group", group[:4]); err != nil {
			return err
		}
	}
	return distinctOutputs(c, args)
}

// errorReport is an error of the input as JSON, schema mirrorsim.error/1.
type errorReport struct {
	Schema string `json:"schema"` // mirrorsim.error/1
	Exit   int    `json:"exit"`   // the exit status, 2
	inputError
	More []inputError `json:"more,omitempty"` // other errors of the same file, in its order
}

// inputError is one error, with what is known of its place.
type inputError struct {
	File    string   `json:"file,omitempty"` // in which it is
	Line    int      `json:"line,omitempty"` // of the file, from 1
	Word    string   `json:"word,omitempty"` // that is not accepted
	Want    []string `json:"want,omitempty"` // what would be accepted in its place
	Message string   `json:"message"`        // a sentence
}

// inFile is an error of a file, without those that are told with it.
func inFile(e *format.SyntaxError) inputError {
	alone := *e
	alone.More = nil
	return inputError{e.File, e.Line, e.Word, e.Want, alone.Error()}
}

// tellError prints what is wrong with the input and what would be accepted.
func tellError(err error, asJSON bool, out, diag io.Writer) {
	if !asJSON {
		fmt.Fprintln(diag, "mirrorsim: "+err.Error())
		return
	}
	rep := errorReport{Schema: "mirrorsim.error/1", Exit: exitBadInput, inputError: inputError{Message: err.Error()}}
	var syntax *format.SyntaxError
	var input *format.InputError
	switch {
	case errors.As(err, &syntax):
		rep.inputError = inFile(syntax)
		for _, m := range syntax.More {
			rep.More = append(rep.More, inFile(m))
		}
	case errors.As(err, &input):
		rep.Word, rep.Want = input.Word, input.Want
	}
	printJSON(out, rep)
}

func printJSON(out io.Writer, v any) {
	enc := json.NewEncoder(out)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(v); err != nil {
		panic(err)
	}
}

// The default revision and its alternatives, for a command that generates its scenarios and for one that is given one.
const (
	ofSeeds    = runner.DefaultRevision + ",\nwhich is the closest to real brokers"
	ofScenario = "the scenario's, else " + ofSeeds
)

// designFlags are the flags that choose a design.
type designFlags struct {
	revision string
	sets     []string

	leaderName string           // of --leader
	leader     *protocol.Leader // nil: the built-in one
}

// add adds them; fallback says which revision it is where none is named, and why.
func (d *designFlags) add(c *cobra.Command, fallback string) {
	c.Flags().StringVar(&d.revision, "protocol", "", "protocol `REVISION` from mirrorsim protocols (default: "+fallback+")")
	c.Flags().StringArrayVar(&d.sets, "set", nil, "override a protocol option with `NAME=TOKEN`, such as marker=epoch (repeatable)")
}

// printReport prints a report as JSON, or else its text.
func printReport(out io.Writer, asJSON bool, report any, text string) {
	if asJSON {
		printJSON(out, report)
	} else {
		fmt.Fprint(out, text)
	}
}
