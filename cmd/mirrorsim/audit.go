package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"mirrorsim/cmd/mirrorsim/progress"
	"mirrorsim/scenarios/audit"
	"mirrorsim/scenarios/format"
)

type auditFlags struct {
	sources, mirrors, lmes, excludes []string
}

func auditCommand(asJSON *bool) *cobra.Command {
	var f auditFlags
	c := &cobra.Command{
		Use:   "audit --source DIR --mirror DIR",
		Short: "Compare real Kafka log directories and predict a failback",
		Long: `audit compares the log files of a source cluster and its mirror, without changing them. Each DIR is a partition
directory, a broker's log directory, or a directory above those. Repeat the flags to name several brokers.

The report opens with YES, NO or UNKNOWN, the worst lag, and the partitions that are not MIRRORING. The states come from
the mirror's __mirror_state, so include it: without it a failed mirror looks like lag.

It compares the newest replica of each side, and every other replica with the newest of its side. It passes only if every
offset was compared, or is absent because of lag, retention, compaction or a promotion. A topic on one side only passes if
the mirror's __mirror_state shows that it is not mirrored; otherwise leave it out with --exclude.

If the last mirrored epoch (LME) is known from --lme, __mirror_state or a reset marker, it also shows what a
failback would discard. With --lme, the answer is NO if the mirror lacks any of those records. See docs/audit.md.

Exit status: 0 YES, 1 NO (a partition is FAILED, diverged or defective, such as with a corrupt batch or a lost segment,
or the failback of --lme would lose records), 2 bad input, 3 internal error, 4 UNKNOWN (an offset is not accounted for, a
mirror partition is emptied or absent, nothing was compared, both sides are one cluster, something could not be read, or
interrupted).`,
		Example: "  mirrorsim audit --source scenarios/testdata/kafka/a --mirror scenarios/testdata/kafka/b\n" +
			"  mirrorsim audit --source scenarios/testdata/kafka/a --mirror scenarios/testdata/kafka/b --lme new-epoch-0=2 --json",
		Args: arguments(0, 0),
		RunE: func(c *cobra.Command, _ []string) error {
			if os.Getenv("GOMEMLIMIT") == "" { // by default the heap grows to twice the live data
				defer debug.SetMemoryLimit(debug.SetMemoryLimit(72 << 20))
			}
			return interruptible(c, func(ctx context.Context, out, diag io.Writer) error {
				return f.run(ctx, out, diag, *asJSON)
			})
		},
	}
	c.Flags().StringArrayVar(&f.sources, "source", nil, "a `DIR` with logs of the source cluster; may be repeated")
	c.Flags().StringArrayVar(&f.mirrors, "mirror", nil, "a `DIR` with logs of the mirror cluster; may be repeated")
	c.Flags().StringArrayVar(&f.lmes, "lme", nil, "last mirrored epoch, `[PARTITION=]EPOCH[:OFFSET]`; may be repeated")
	c.Flags().StringArrayVar(&f.excludes, "exclude", nil, "leave out the topics whose whole name matches `REGEX`; may be repeated")
	return c
}

func (f *auditFlags) run(ctx context.Context, out, diag io.Writer, asJSON bool) error {
	if len(f.sources) == 0 || len(f.mirrors) == 0 {
		return errors.New("audit needs both --source DIR and --mirror DIR")
	}
	lmes, err := parseLMEs(f.lmes)
	if err != nil {
		return err
	}
	bar := progress.New(unescaped(diag), 1, "auditing", "partitions")
	defer bar.End()
	report, err := audit.RunClusters(ctx, f.sources, f.mirrors, audit.Options{LME: lmes, Exclude: f.excludes, Progress: bar.Advance})
	bar.End()
	switch {
	case err != nil && ctx.Err() != nil:
		fmt.Fprintln(diag, "mirrorsim: the audit was interrupted and has no result")
		return status(exitUnknown)
	case err != nil:
		return err
	case asJSON:
		return cmp.Or(streamJSON(out, report), exitWith(report.ExitStatus()))
	default:
		fmt.Fprint(out, report)
	}
	return exitWith(report.ExitStatus())
}

// parseLMEs parses the values of --lme.
func parseLMEs(values []string) (map[string]audit.LME, error) {
	lmes := map[string]audit.LME{}
	for _, value := range values {
		partition, position, named := strings.Cut(value, "=")
		if !named {
			partition, position = "", value
		}
		epochText, offsetText, hasOffset := strings.Cut(position, ":")
		epoch, epochErr := strconv.ParseInt(epochText, 10, 32)
		offset, offsetErr := strconv.ParseUint(offsetText, 10, 63)
		if epochErr != nil || epoch < -1 || hasOffset && offsetErr != nil || named && partition == "" {
			return nil, &format.InputError{Word: value, Message: fmt.Sprintf("invalid --lme %.60q", value),
				Want: []string{"[PARTITION=]EPOCH[:OFFSET], such as 4 or orders-0=4:1200"}}
		}
		if _, repeated := lmes[partition]; repeated {
			return nil, fmt.Errorf("--lme %.60q: an earlier --lme covers the same partitions", value)
		}
		lme := audit.LME{Epoch: int32(epoch)}
		if hasOffset {
			lme.Offset = new(int64(offset))
		}
		lmes[partition] = lme
	}
	return lmes, nil
}
