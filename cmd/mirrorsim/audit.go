package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/schollz/progressbar/v3"
	"github.com/spf13/cobra"

	"mirrorsim/scenarios/audit"
	"mirrorsim/scenarios/format"
)

type auditFlags struct {
	source, mirror string
	lmes           []string
}

func auditCommand(asJSON *bool) *cobra.Command {
	var f auditFlags
	c := &cobra.Command{
		Use:   "audit --source DIR --mirror DIR",
		Short: "Compare real Kafka log directories and predict a failback",
		Long: "audit compares two Kafka log directories, or two partition directories, without changing them. For each partition\n" +
			"it reports the first differing offset, the records only on each side, and defects: corrupt batches, transactions\n" +
			"with different outcomes or left open across a reset, epoch regressions and missing keys. Lag, retention and\n" +
			"compaction are not divergence.\n\n" +
			"If the last mirrored epoch (LME) is known from --lme, __mirror_state or a reset marker, it also shows what a\n" +
			"failback would discard. See docs/audit.md.\n\n" +
			"Exit status: 0 consistent, 1 diverged or defective, 2 bad input, 3 internal error, 4 interrupted.",
		Example: "  mirrorsim audit --source scenarios/testdata/kafka/a --mirror scenarios/testdata/kafka/b\n" +
			"  mirrorsim audit --source scenarios/testdata/kafka/a --mirror scenarios/testdata/kafka/b --lme new-epoch-0=2 --json",
		Args: arguments(0, 0),
		RunE: func(c *cobra.Command, _ []string) error {
			return interruptible(c, func(ctx context.Context, out, diag io.Writer) error {
				return f.run(ctx, out, diag, *asJSON)
			})
		},
	}
	c.Flags().StringVar(&f.source, "source", "", "the source's log or partition directory, `DIR`")
	c.Flags().StringVar(&f.mirror, "mirror", "", "the mirror's log or partition directory, `DIR`")
	c.Flags().StringArrayVar(&f.lmes, "lme", nil, "last mirrored epoch, `[PARTITION=]EPOCH[:OFFSET]`; may be repeated")
	return c
}

func (f *auditFlags) run(ctx context.Context, out, diag io.Writer, asJSON bool) error {
	if f.source == "" || f.mirror == "" {
		return errors.New("audit needs both --source DIR and --mirror DIR")
	}
	lmes, err := parseLMEs(f.lmes)
	if err != nil {
		return err
	}
	bar := newBar(diag, 1, "auditing")
	progressbar.OptionSetItsString("partitions")(bar)
	report, err := audit.Run(ctx, f.source, f.mirror, audit.Options{LME: lmes, Progress: func(done, total int) {
		bar.ChangeMax(total)
		_ = bar.Set(done) // a bar that cannot be drawn does not affect the audit
	}})
	_ = bar.Finish()
	switch {
	case err != nil && ctx.Err() != nil:
		fmt.Fprintln(diag, "mirrorsim: the audit was interrupted and has no result")
		return status(exitUnknown)
	case err != nil:
		return err
	case asJSON:
		printJSON(out, report)
	default:
		fmt.Fprint(out, report)
	}
	if !report.Consistent {
		return status(1)
	}
	return nil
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
