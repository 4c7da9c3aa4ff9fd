package main

import (
	"io"
	"slices"
	"strconv"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"mirrorsim/scenarios/runner"
)

// intendedVerify returns the "scenarios verify" command that a command line seems to mean, or "". c has refused that line.
func intendedVerify(c *cobra.Command, args []string) string {
	x := parseVerifyAttempt(c, args)
	switch {
	case !c.HasParent() && len(x.words) > 0 && x.words[0] == "verify":
	case c.Name() == "run" && x.hasSeeds:
	case c.Name() == "sweep" && slices.ContainsFunc(x.words, namesScenario):
	default:
		return ""
	}
	files := slices.DeleteFunc(x.words, func(word string) bool { return !namesScenario(word) })
	if len(files) == 0 {
		files = []string{"FILE"}
	}
	line := "mirrorsim scenarios verify"
	for _, word := range slices.Concat(files, []string{"--seeds", x.count}, x.flags) {
		line += " " + runner.Quoted(word)
	}
	return line
}

// verifyAttempt is a refused command line, read as if it were one of "scenarios verify".
type verifyAttempt struct {
	words    []string // the command and its arguments
	flags    []string // those that verify accepts, except --seeds
	count    string   // of --seeds or --count, or else "N"
	hasSeeds bool
}

// parseVerifyAttempt reads args with the flags of both c and verify. It sets no flag.
func parseVerifyAttempt(c *cobra.Command, args []string) verifyAttempt {
	verify, _, _ := c.Root().Find([]string{"scenarios", "verify"}) // that command always exists
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.ParseErrorsAllowlist.UnknownFlags = true
	flags.AddFlagSet(verify.Flags())
	c.Flags().VisitAll(func(f *pflag.Flag) {
		if flags.Lookup(f.Name) == nil && flags.ShorthandLookup(f.Shorthand) == nil { // pflag panics on a duplicate
			flags.AddFlag(f)
		}
	})
	x := verifyAttempt{count: "N", hasSeeds: slices.Contains(args, "--seeds")}
	_ = flags.ParseAll(args, func(f *pflag.Flag, value string) error { // after an error, the words before it still make a hint
		switch {
		case f.Name == "seeds" || f.Name == "count":
			x.hasSeeds = x.hasSeeds || f.Name == "seeds"
			if _, err := strconv.ParseUint(value, 10, 64); err == nil {
				x.count = value
			}
		case verify.Flag(f.Name) == nil:
		case value == f.NoOptDefVal:
			x.flags = append(x.flags, "--"+f.Name)
		default:
			x.flags = append(x.flags, "--"+f.Name+"="+value)
		}
		return nil
	})
	x.words = flags.Args()
	return x
}

// namesScenario reports whether word is a path, or the name of a built-in scenario. It opens no file.
func namesScenario(word string) bool {
	if isFile(word) {
		return true
	}
	_, err := load(word)
	return err == nil
}
