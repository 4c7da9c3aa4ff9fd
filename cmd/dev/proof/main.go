package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"
)

func main() {
	tell := flag.Bool("tell", false, "also print the output of each run that must fail")
	var s scorer
	batch := flag.String("score", "", "search for each defect in `DIR` and print the CPU time to detect it")
	flag.StringVar((*string)(&s.search), "search", string(bySweep), "with -score: sweep, rapid or fuzz")
	flag.Uint64Var(&s.start, "seed-start", rand.Uint64N(1<<40), "with -score: the first seed; the default is random")
	flag.Uint64Var(&s.count, "count", 2000, "with -score: runs per defect")
	flag.DurationVar(&s.timeout, "timeout", 20*time.Second, "with -score: a run that takes longer is a hang")
	flag.BoolVar(&s.keep, "keep", false, "with -score: write a minimized scenario for each detected defect that has none")
	flag.Usage = func() {
		fmt.Fprintf(flag.CommandLine.Output(), "Usage: dev/proof [-tell] [NAME]...\n"+
			"       dev/proof -score DIR [-search sweep|rapid|fuzz] [-keep]\n\n"+
			"Shows that each property can fail, by injecting a bug or choosing an unsafe protocol option.\n"+
			"NAME is a property or a defect in checkers/defects. The default is all of them.\n\n"+
			"Exit status: 0 all caught, 1 one not caught, 2 bad input.\n\n")
		flag.PrintDefaults()
	}
	flag.Parse()
	var caught bool
	var err error
	switch {
	case *batch == "" && s.keep:
		err = errors.New("-keep needs -score")
	case *batch == "":
		caught, err = prove(os.Stdout, flag.Args(), *tell)
	case !slices.Contains([]search{bySweep, byRapid, byFuzzer}, s.search):
		err = fmt.Errorf("unknown search %q; want sweep, rapid or fuzz", s.search)
	case flag.NArg() > 0 || s.count == 0 || s.timeout <= 0 || max(s.start, s.count) > 1<<52:
		err = errors.New("-score takes no NAME, a positive -count and -timeout, and seeds up to 2^52")
	default:
		caught, err = s.score(os.Stdout, *batch)
	}
	switch {
	case err != nil:
		fmt.Fprintln(os.Stderr, "dev/proof:", err)
		os.Exit(2)
	case !caught:
		os.Exit(1)
	}
}

// prove runs the proofs of those names, all of them where there is none, and prints the table.
func prove(out io.Writer, names []string, tell bool) (caught bool, err error) {
	root, err := moduleRoot()
	if err != nil {
		return false, err
	}
	defects, err := readDefects(root)
	if err != nil {
		return false, err
	}
	return proveAmong(out, root, defects, names, tell)
}

// proveAmong is prove with the given defects. It builds all of them, so all choices of names share one entry in Go's build cache.
func proveAmong(out io.Writer, root string, defects []*defect, names []string, tell bool) (caught bool, err error) {
	all, err := proofs(root, defects)
	if err != nil {
		return false, err
	}
	list, err := chosen(all, names)
	if err != nil {
		return false, err
	}
	dir, err := os.MkdirTemp("", "mirrorsim-proof")
	if err != nil {
		return false, err
	}
	defer os.RemoveAll(dir)
	v, err := newProver(root, dir, defects)
	if err != nil {
		return false, err
	}
	outcomes, err := v.prove(list)
	if err != nil {
		return false, err
	}
	if tell {
		for _, o := range outcomes {
			if err := v.tell(out, o.proof); err != nil {
				return false, err
			}
		}
	}
	without := withoutProof(all)
	printTable(out, outcomes, without)
	return len(without) == 0 && !slices.ContainsFunc(outcomes, func(o outcome) bool { return o.failed != "" }), nil
}

// moduleRoot is the directory of the module that the command is called in.
func moduleRoot() (string, error) {
	out, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}").Output()
	return strings.TrimSpace(string(out)), err
}

// chosen are the proofs of the properties and defects of those names.
func chosen(all []*proof, names []string) ([]*proof, error) {
	if len(names) == 0 {
		return all, nil
	}
	var list []*proof
	for _, name := range names {
		n := len(list)
		for _, p := range all {
			if name == p.property || p.defect != nil && name == p.defect.name {
				list = append(list, p)
			}
		}
		if len(list) == n {
			return nil, fmt.Errorf("unknown name %q; want a property, or a file in %s without its extension", name, defectsDir)
		}
	}
	return list, nil
}

// withoutProof are the properties that nothing breaks.
func withoutProof(all []*proof) (list []string) {
	for _, x := range proven() {
		if !slices.ContainsFunc(all, func(p *proof) bool { return p.property == x.id }) {
			list = append(list, x.id)
		}
	}
	return list
}

// tell runs p as a person would run it.
func (v *prover) tell(out io.Writer, p *proof) error {
	c := v.command(p.scenario, p.sets, environment(p))
	fmt.Fprintf(out, "== %s with %s must violate %s\n", p.scenario, p.wrong(), p.property)
	c.Stdout, c.Stderr = out, out
	if err := c.Run(); err != nil && c.ProcessState == nil {
		return err
	}
	fmt.Fprintln(out)
	return nil
}

// printTable prints a row a proof, and one for each property without any.
func printTable(out io.Writer, outcomes []outcome, without []string) {
	good := 0
	for _, o := range outcomes {
		verdict, text := "ok", o.sentence
		if o.failed != "" {
			verdict, text = "NOT CAUGHT", o.failed
		} else {
			good++
		}
		fmt.Fprintf(out, "%-22s %-10s %s: %s\n%34s%s\n", o.property, verdict, o.scenario, o.wrong(), "", text)
	}
	for _, id := range without {
		fmt.Fprintf(out, "%-22s %-10s no defect or option violates this property\n", id, "NO PROOF")
	}
	fmt.Fprintf(out, "%d of %d expected violations caught; %d properties, %d without a proof\n", good, len(outcomes), len(proven()),
		len(without))
}
