package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"syscall"
)

// options are what the command is asked for.
type options struct {
	all     bool
	list    bool
	count   int
	counted bool // count was given
	seed    uint64
	jobs    int
	out     string
	chosen  []string // parts of keys; none: by count and seed
}

func main() {
	var o options
	flag.BoolVar(&o.all, "all", false, "run all mutants")
	flag.BoolVar(&o.list, "list", false, "list the selected mutants without running them")
	number(&o.count, "count", 300, "how many mutants to sample")
	number(&o.seed, "seed", 1, "random seed for the sample")
	number(&o.jobs, "jobs", runtime.NumCPU(), "how many mutants to run in parallel")
	flag.StringVar(&o.out, "out", "mutants.jsonl",
		"results `file`; a later run on the same sources resumes from it")
	flag.Usage = func() {
		fmt.Fprintf(flag.CommandLine.Output(), "Usage: dev/mutants [FLAG]... [TEXT]...\n\n"+
			"Mutation-tests model/ and reports the mutants that no scenario or test detects.\n"+
			"With TEXT, runs only the mutants whose name (see -list) contains it.\n\n"+
			"Exit status: 0 all killed or listed as equivalent, 1 otherwise, 2 bad input, 3 internal error, 4 interrupted.\n\n")
		flag.PrintDefaults()
	}
	flag.Parse()
	o.chosen = flag.Args()
	flag.Visit(func(f *flag.Flag) { o.counted = o.counted || f.Name == "count" })
	signals := []os.Signal{syscall.SIGINT, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // as it is under nohup
		signals = append(signals, syscall.SIGHUP)
	}
	ctx, stop := signal.NotifyContext(context.Background(), signals...)
	context.AfterFunc(ctx, stop) // a second one ends the program
	status, err := run(ctx, os.Stdout, os.Stderr, o)
	if err != nil {
		fmt.Fprintln(os.Stderr, "dev/mutants:", err)
	}
	os.Exit(status)
}

// number is a flag that takes a whole number, and says so.
func number[T int | uint64](to *T, name string, value T, usage string) {
	*to = value
	flag.Func(name, fmt.Sprintf("%s (a `number`, default %d)", usage, value), func(text string) error {
		n, err := strconv.ParseUint(text, 10, 62)
		if err != nil {
			return errors.New("want a non-negative integer")
		}
		*to = T(n)
		return nil
	})
}

// moduleRoot is the directory of the module that the command is called in. The error says that it is not this project's.
func moduleRoot() (string, error) {
	out, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}").Output()
	root := strings.TrimSpace(string(out))
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		return "", err
	}
	if _, none := os.Stat(filepath.Join(root, equivalentFile)); err != nil || root == "" || none != nil {
		return "", fmt.Errorf("%s not found; run dev/mutants from the repository root", equivalentFile)
	}
	return root, nil
}
