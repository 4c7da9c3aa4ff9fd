package main

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"mirrorsim/checkers/property"
	"mirrorsim/faults"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
)

// detection is the outcome of the search for one planted option.
type detection struct {
	runs     uint64        // up to and including the first hit, or all runs if there is none
	cpu      time.Duration // of those runs and their control runs
	property string        // violated by the first hit
	hits     int
}

// search prints a Markdown table with one row per plant. With all set, it runs every seed and counts the hits.
func search(out io.Writer, plants []plant, s seeds, all bool) error {
	fmt.Fprintf(out, "Up to %d swarm runs per option, from seed %d.\n\n", s.count, s.start)
	fmt.Fprintln(out, "| option | runs | CPU s | violated | planted with | shown by |\n|---|--:|--:|---|---|---|")
	detected, total := 0, time.Duration(0)
	for _, p := range plants {
		d, err := detect(p, s, all)
		if err != nil {
			return fmt.Errorf("%s: %w", p.option, err)
		}
		runs := fmt.Sprint(">", d.runs)
		if d.hits > 0 {
			detected++
			runs = fmt.Sprint(d.runs)
		}
		if all {
			runs += fmt.Sprintf(" (hits: %d)", d.hits)
		}
		total += d.cpu
		fmt.Fprintf(out, "| %s | %s | %.2f | %s | %s | %s |\n", p.option, runs, d.cpu.Seconds(), d.property,
			strings.Join(p.unmasking, " "), p.scenario)
	}
	fmt.Fprintf(out, "\nDetected %d of %d options in %.0f CPU-seconds.\n", detected, len(plants), total.Seconds())
	return nil
}

func detect(p plant, s seeds, all bool) (detection, error) {
	var d detection
	began := cpuTime()
	for i := uint64(0); i < s.count && (all || d.hits == 0); i++ {
		property, err := hit(p, s.start+i)
		if err != nil {
			return d, fmt.Errorf("seed %d: %w", s.start+i, err)
		}
		if d.hits == 0 {
			d.runs, d.cpu, d.property = i+1, cpuTime()-began, property
		}
		if property != "" {
			d.hits++
		}
	}
	return d, nil
}

// hit returns a property that the seed violates with the planted option. It returns "" if there is none, or if the seed
// violates any property without the option.
func hit(p plant, seed uint64) (string, error) {
	s, o := generate.Generate(seed, faults.Swarm), runner.Options{}.WithLevel(seed, faults.Swarm)
	o.CrossCheck = true
	with, err := violations(s, o, p.planted)
	if len(p.unmasking) > 0 { // those options cause violations of their own, which any change of schedule can bring out
		with = slices.DeleteFunc(with, func(property string) bool { return !slices.Contains(p.properties, property) })
	}
	if err != nil || len(with) == 0 {
		return "", err
	}
	without, err := violations(s, o, p.control)
	if err != nil || len(without) > 0 {
		return "", err
	}
	return with[0], nil
}

// violations runs a scenario under c and returns the violated properties.
func violations(s *format.Scenario, o runner.Options, c protocol.Config) ([]string, error) {
	o.Protocol = c
	r, err := runner.Run(s, o)
	if err != nil {
		return nil, err
	}
	var list []string
	for _, v := range r.Verdicts {
		if v.Status == property.Violated {
			list = append(list, v.Property)
		}
	}
	return list, nil
}
