package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
)

// The recorded answers in testdata.
const (
	casesFile       = "cases.txt"
	randomFile      = "random.txt.gz"
	randomSequences = 150
)

var errDiffers = errors.New("model/plog differs from Kafka")

func main() {
	classPath := flag.String("classpath", "", "Java class `path` with kafka-storage and its dependencies (make conformance sets it)")
	ops := flag.Int("ops", 100000, "compare at least this many operations")
	seed := flag.Uint64("seed", uint64(rand.Uint32()), "seed of the first sequence; the default is random")
	examples := flag.Bool("examples", false, "also print a minimized example of each deliberate difference")
	testdata := flag.String("record", "", "instead of comparing, rewrite Kafka's recorded answers in this `directory`")
	flag.Parse()
	if *classPath == "" || *ops < 1 || flag.NArg() > 0 {
		fmt.Fprintln(os.Stderr, "dev/conform: needs -classpath, a positive -ops and no arguments; run it with make conformance")
		os.Exit(2)
	}
	err := withKafka(*classPath, os.Stderr, func(kafka oracle) error {
		if *testdata != "" {
			return recordAnswers(kafka, *testdata)
		}
		return sweep(os.Stdout, kafka, *seed, *ops, *examples)
	})
	if err != nil {
		fmt.Fprintln(os.Stderr, "dev/conform:", err)
		if errors.Is(err, errDiffers) {
			os.Exit(1)
		}
		os.Exit(2)
	}
}

// sweep compares the sequences of consecutive seeds. Operations after a sequence's first difference are not counted.
func sweep(w io.Writer, kafka oracle, first uint64, ops int, examples bool) error {
	const maxMinimized = 3
	counts, compared, seed := map[outcome]int{}, 0, first
	for ; compared < ops; seed++ {
		c, err := compare(kafka, generate(seed))
		if err != nil {
			return fmt.Errorf("seed %d: %w", seed, err)
		}
		compared += len(c.ops)
		counts[c.outcome]++
		if n := counts[c.outcome]; c.outcome == unexplained && n <= maxMinimized || examples && c.outcome != identical && n == 1 {
			if c, err = minimize(kafka, c); err != nil {
				return fmt.Errorf("seed %d: %w", seed, err)
			}
			fmt.Fprintf(w, "Difference, %s. Reproduce: make conformance OPS=1 ARGS='-seed %d -examples'\n%v\n", c.outcome, seed, c)
		}
	}
	fmt.Fprintf(w, "Compared %d operations in %d sequences (seeds %d-%d):\n", compared, seed-first, first, seed-1)
	for _, o := range []outcome{identical, failedReplay, partialAppend, epochReturns, unexplained} {
		fmt.Fprintf(w, "%8d  %s\n", counts[o], o)
	}
	if counts[unexplained] > 0 {
		return errDiffers
	}
	return nil
}

// recordAnswers refreshes the answers in casesFile and regenerates randomFile. A random sequence ends before a deliberate
// difference. An unexplained one is kept, and fails the tests.
func recordAnswers(kafka oracle, dir string) error {
	cases, err := readTranscripts(filepath.Join(dir, casesFile))
	if err != nil {
		return err
	}
	var random []transcript
	for seed := range uint64(randomSequences) {
		c, err := compare(kafka, generate(seed))
		if err != nil {
			return fmt.Errorf("seed %d: %w", seed, err)
		}
		if c.outcome != identical && c.outcome != unexplained {
			c.ops = c.ops[:len(c.ops)-1]
		}
		random = append(random, transcript{name: fmt.Sprint("seed ", seed), ops: c.ops})
	}
	if err := writeTranscripts(kafka, filepath.Join(dir, casesFile), cases); err != nil {
		return err
	}
	return writeTranscripts(kafka, filepath.Join(dir, randomFile), random)
}
