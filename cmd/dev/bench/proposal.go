package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/faults"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/sweep"
)

// The generated blocks of the page that hold figures.
const (
	smallestBlock = "make proposal, the smallest set"
	groupsBlock   = "make proposal, the groups"
)

// costHeader names the cells of costs.
const costHeader = "Failover, no faults | Failover, faults | Recopied"

// proposal measures the options of the page at path and rewrites its figures.
func proposal(path string, s seeds) error {
	file, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	text, err := withFigures(string(file), s)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	return os.WriteFile(path, []byte(text), 0o644)
}

func withFigures(text string, s seeds) (string, error) {
	page, err := parseProposal(text)
	if err != nil {
		return "", err
	}
	smallest, err := smallestTable(page, s)
	if err != nil {
		return "", err
	}
	heading := fmt.Sprintf("Swarm seeds %d to %d:\n\n", s.start, s.start+s.count-1)
	if text, err = replaceBlock(text, smallestBlock, heading+smallest); err != nil {
		return "", err
	}
	groups, err := groupTable(page, s)
	if err != nil {
		return "", err
	}
	migration, err := unmodifiedSource(s)
	if err != nil {
		return "", err
	}
	return replaceBlock(text, groupsBlock, heading+groups+"\n"+migration)
}

// smallestTable compares the smallest set with aligned and hardened.
func smallestTable(page proposalPage, s seeds) (string, error) {
	designs := [][]string{nil, page.smallest, page.with(page.groups)}
	swarm, faultless, err := compareWithCosts(designs, s)
	if err != nil {
		return "", err
	}
	table := "| Design | Seeds that fail | Seeds that lose data | " + costHeader + " |\n|---|--:|--:|--:|--:|--:|\n"
	for i, name := range []string{"`aligned`", "With the smallest set", "`hardened`"} {
		lossy, err := countLossy(designs[i], s)
		if err != nil {
			return "", err
		}
		table += fmt.Sprintf("| %s | %s | %s | %s |\n", name, failing(swarm[i]), percent(lossy, swarm[i].Runs), costs(swarm[i], faultless[i]))
	}
	return table, nil
}

// groupTable has a row for each group. Every design in it includes the smallest set.
func groupTable(page proposalPage, s seeds) (string, error) {
	var upTo, allBut [][]string
	for i := range page.groups {
		upTo = append(upTo, page.with(page.groups[:i+1]))
		allBut = append(allBut, page.with(slices.Concat(page.groups[:i], page.groups[i+1:])))
	}
	after, faultless, err := compareWithCosts(upTo, s)
	if err != nil {
		return "", err
	}
	without, err := compare(allBut, s, faults.Swarm)
	if err != nil {
		return "", err
	}
	table := "| Group | Fail without it | Fail after it | " + costHeader + " |\n|---|--:|--:|--:|--:|--:|\n"
	for i := range page.groups {
		table += fmt.Sprintf("| %d | %s | %s | %s |\n", i+1, failing(without[i]), failing(after[i]), costs(after[i], faultless[i]))
	}
	return table, nil
}

// compare sweeps aligned with each list of options.
func compare(designs [][]string, s seeds, level faults.Level) ([]*sweep.CompareColumn, error) {
	o := sweep.CompareDesignsOptions{Kind: sweep.CompareProtocols, Start: s.start, Count: int(s.count), Level: level}
	for _, options := range designs {
		d, err := alignedWith(options)
		if err != nil {
			return nil, err
		}
		o.Columns = append(o.Columns, sweep.CompareDesign{Name: "aligned", Design: d})
	}
	r, err := sweep.CompareDesigns(context.Background(), o)
	if err != nil {
		return nil, err
	}
	return r.Columns, nil
}

// compareWithCosts runs the two sweeps that costs needs.
func compareWithCosts(designs [][]string, s seeds) (swarm, faultless []*sweep.CompareColumn, err error) {
	if swarm, err = compare(designs, s, faults.Swarm); err == nil {
		faultless, err = compare(designs, s, faults.None)
	}
	return swarm, faultless, err
}

// countLossy returns how many swarm seeds have a violation whose harm is lost data, under aligned with the options.
func countLossy(options []string, s seeds) (lossy int, err error) {
	d, err := alignedWith(options)
	if err != nil {
		return 0, err
	}
	for seed := s.start; seed < s.start+s.count; seed++ {
		r, err := runner.Run(generate.Generate(seed, faults.Swarm), runner.Options{Protocol: d.Config}.WithLevel(seed, faults.Swarm))
		if err != nil {
			return 0, fmt.Errorf("seed %d: %w", seed, err)
		}
		if runner.Worst(r.Verdicts...).Harm == property.DataLost {
			lossy++
		}
	}
	return lossy, nil
}

func percent(part, whole int) string { return fmt.Sprintf("%.1f%%", 100*float64(part)/float64(whole)) }

func failing(c *sweep.CompareColumn) string { return percent(c.Runs-c.Holds, c.Runs) }

func costs(swarm, faultless *sweep.CompareColumn) string {
	return fmt.Sprintf("%.1f ms | %.1f s | %d", float64(faultless.Stops.MedianUs)/1e3, float64(swarm.Stops.MeanUs)/1e6, swarm.CopiedAgain)
}

// unmodifiedSource reports what hardened violates when cluster A runs unmodified Kafka. It uses ten times the seeds, because these
// violations are rare.
func unmodifiedSource(s seeds) (string, error) {
	hardened, err := protocol.Revision(reference)
	if err != nil {
		return "", err
	}
	runs, failed, byProperty := 10*s.count, 0, map[string]int{}
	for seed := s.start; seed < s.start+runs; seed++ {
		scenario, err := migration(generate.Generate(seed, faults.Swarm))
		if err != nil {
			return "", fmt.Errorf("seed %d: %w", seed, err)
		}
		violated, err := violations(scenario, runner.Options{}.WithLevel(seed, faults.Swarm), hardened)
		if err != nil {
			return "", fmt.Errorf("seed %d: %w", seed, err)
		}
		failed += min(len(violated), 1)
		for _, name := range violated {
			byProperty[name]++
		}
	}
	text := fmt.Sprintf("With an unmodified source, `hardened` fails %d of %d seeds", failed, runs)
	for _, name := range slices.Sorted(maps.Keys(byProperty)) {
		text += fmt.Sprintf(", %d by `%s`", byProperty[name], name)
	}
	return text + ".", nil
}

// migration makes the first cluster of s unmodified, and drops the lines that then do not parse: the mirrors to it and their steps.
func migration(s *format.Scenario) (*format.Scenario, error) {
	s.Clusters[0].Unmodified = true
	lines := strings.Split(string(s.AppendText(nil)), "\n")
	for {
		parsed, err := format.Parse(s.Name, []byte(strings.Join(lines, "\n")))
		var bad *format.SyntaxError
		if !errors.As(err, &bad) || bad.Line < 1 || bad.Line > len(lines) {
			return parsed, err
		}
		lines = slices.Delete(lines, bad.Line-1, bad.Line)
	}
}
