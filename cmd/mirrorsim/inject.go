package main

import (
	"strings"

	"github.com/spf13/cobra"

	"mirrorsim/faults"
)

// injectLevels are the fault levels without "none".
var injectLevels = faults.Levels()[1:]

func addInject(c *cobra.Command, level *string) {
	usage := "add random faults of `LEVEL` to each run that has a seed: " + strings.Join(injectLevels, ", ")
	c.Flags().StringVar(level, "inject", "", usage)
}

// parseInject returns the level of --inject, or NoFaults if the flag is absent.
func parseInject(word string) (faults.Level, error) {
	level, _ := faults.ParseLevel(word)
	if word != "" && level == faults.None {
		return level, wrongValue("inject", word, "not a level with faults", injectLevels...)
	}
	return level, nil
}
