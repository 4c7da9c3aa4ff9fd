package main

import (
	"github.com/spf13/cobra"

	"mirrorsim/cmd/mirrorsim/internal/vectors"
)

func vectorsCommand(*bool) *cobra.Command {
	return &cobra.Command{
		Use:   "vectors",
		Short: "Print test vectors for an implementation of the protocol",
		Long: `Print test vectors for the rules of package model/kip1279, as JSON Lines. Each line has a rule, a name, the rule's
inputs, and under "want" the result for add-remove, start-stop, aligned and hardened. docs/rules.md describes them.`,
		Example: "  mirrorsim vectors > vectors.jsonl",
		Args:    cobra.NoArgs,
		RunE:    func(c *cobra.Command, _ []string) error { return vectors.Write(c.OutOrStdout()) },
	}
}
