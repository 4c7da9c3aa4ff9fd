package main

import (
	"context"
	"io"

	"github.com/spf13/cobra"

	"mirrorsim/scenarios/sweep"
)

func mergeCommand(asJSON *bool) *cobra.Command {
	var output sweepOutput
	c := &cobra.Command{
		Use:   "merge FILE...",
		Short: "Combine the shards of a sweep into one result",
		Long: `Combine the output of sweep --shard I/N --json, one file per shard, in any order. The result equals that of the same
sweep in one process. See docs/sweeps.md for Slurm and Kubernetes examples.

Exit status: 0 passed, 1 a property was violated, 2 bad input (including missing, duplicate or mismatched shards),
3 internal error, 4 inconclusive (as for sweep, or a shard is unfinished).`,
		Example: `  mirrorsim sweep --count 1000 --protocol hardened --shard 0/2 --json > shard-0.json
  mirrorsim sweep --count 1000 --protocol hardened --shard 1/2 --json > shard-1.json
  mirrorsim merge shard-0.json shard-1.json`,
		Args: arguments(1, -1),
		RunE: func(c *cobra.Command, files []string) error {
			if err := output.check(files...); err != nil {
				return err
			}
			r, err := sweep.Merge(files...)
			if err != nil {
				return err
			}
			return interruptible(c, func(ctx context.Context, out, diag io.Writer) error { return output.write(ctx, out, diag, r) })
		},
	}
	output.add(c, asJSON)
	return c
}
