package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"regexp"
)

// reference is the revision that options are planted in.
const reference = "hardened"

// maxSeed is the largest seed that mirrorsim accepts.
const maxSeed = 1<<53 - 1

var errUsage = errors.New("usage: dev/bench search [flags], proposal [flags] PAGE, speed [flags] OLD NEW, or scale [flags] MIRRORSIM")

// seeds is a range of consecutive seeds.
type seeds struct{ start, count uint64 }

func main() {
	if err := run(os.Args[1:], os.Stdout); err != nil && !errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(os.Stderr, "dev/bench:", err)
		os.Exit(2)
	}
}

func run(args []string, out io.Writer) error {
	if len(args) == 0 {
		return errUsage
	}
	flags := flag.NewFlagSet("dev/bench "+args[0], flag.ContinueOnError)
	switch args[0] {
	case "search":
		dir := flags.String("dir", "scenarios", "directory tree with the scenario files")
		only := flags.String("only", "", "measure only the options whose NAME=TOKEN matches this regular expression")
		all := flags.Bool("all", false, "continue after the first violation and count the seeds that detect each option")
		s, err := parse(flags, args[1:], 0)
		if err != nil {
			return err
		}
		pattern, err := regexp.Compile(*only)
		if err != nil {
			return fmt.Errorf("-only: %w", err)
		}
		plants, err := findPlants(*dir, pattern)
		if err != nil {
			return err
		}
		return search(out, plants, s, *all)
	case "proposal":
		s, err := parse(flags, args[1:], 1)
		if err != nil {
			return err
		}
		return proposal(flags.Arg(0), s)
	case "speed":
		revision := flags.String("protocol", reference, "the revision to sweep")
		known := flags.Bool("allow-known", false, "also attribute each failure to a finding")
		s, err := parse(flags, args[1:], 2)
		if err != nil {
			return err
		}
		return speed(out, [2]string(flags.Args()), []string{"--protocol=" + *revision, fmt.Sprint("--allow-known=", *known)}, s)
	case "scale":
		return parseAndScale(flags, args[1:], out)
	case runFileCommand:
		if len(args) == 2 {
			runFile(args[1])
			return nil
		}
	}
	return errUsage
}

func parseAndScale(flags *flag.FlagSet, args []string, out io.Writer) error {
	only := flags.String("only", "", "measure only the rows whose name matches this regular expression")
	if err := flags.Parse(args); err != nil {
		return err
	}
	if flags.NArg() != 1 {
		return errUsage
	}
	pattern, err := regexp.Compile(*only)
	if err != nil {
		return fmt.Errorf("-only: %w", err)
	}
	return scale(out, flags.Arg(0), scaleRows(), pattern)
}

// parse adds the flags that select seeds, parses args and checks the number of operands.
func parse(flags *flag.FlagSet, args []string, operands int) (seeds, error) {
	var s seeds
	flags.Uint64Var(&s.start, "seed-start", rand.Uint64N(1<<40), "first seed; the default is random")
	flags.Uint64Var(&s.count, "runs", 2000, "seeds per option or binary")
	switch err := flags.Parse(args); {
	case err != nil:
		return s, err
	case flags.NArg() != operands:
		return s, errUsage
	case s.count == 0:
		return s, errors.New("-runs must be at least 1")
	case s.start > maxSeed || s.count-1 > maxSeed-s.start:
		return s, errors.New("-seed-start and -runs must stay below seed 2^53")
	}
	return s, nil
}
