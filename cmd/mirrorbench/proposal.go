package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"mirrorsim/faults"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/sweep"
)

// group is one numbered section of the proposal. The page is the only list of the groups and their options.
type group struct {
	title string
	sets  []string // NAME=TOKEN
	text  string
}

var (
	groupHeading = regexp.MustCompile(`^(\d+\. .*)\n`)
	groupOption  = regexp.MustCompile("`([a-z-]+=[a-z-]+)`")
	figuresBlock = regexp.MustCompile(`(?s)(<!-- generated: make proposal -->\n).*(<!-- end of generated -->)`)
)

func parseGroups(page string) (groups []group) {
	for section := range strings.SplitSeq(page, "\n## ") {
		if heading := groupHeading.FindStringSubmatch(section); heading != nil {
			g := group{title: heading[1], text: section}
			for _, option := range groupOption.FindAllStringSubmatch(section, -1) {
				g.sets = append(g.sets, option[1])
			}
			groups = append(groups, g)
		}
	}
	return groups
}

// alignedWith returns aligned with the options of the groups.
func alignedWith(groups []group) (*runner.Design, error) {
	var sets []string
	for _, g := range groups {
		sets = append(sets, g.sets...)
	}
	return runner.Choose(&format.Scenario{}, "aligned", sets)
}

// proposal measures the groups of the page at path and rewrites its figures.
func proposal(path string, s seeds) error {
	page, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	groups := parseGroups(string(page))
	if len(groups) == 0 || !figuresBlock.Match(page) {
		return fmt.Errorf("%s: no numbered sections, or no generated block", path)
	}
	table, err := groupTable(groups, s)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	migration, err := unmodifiedSource(s)
	if err != nil {
		return err
	}
	figures := fmt.Sprintf("\nSwarm seeds %d to %d:\n\n%s\n%s\n\n", s.start, s.start+s.count-1, table, migration)
	return os.WriteFile(path, figuresBlock.ReplaceAll(page, []byte("${1}"+figures+"${2}")), 0o644)
}

// groupTable has a row for aligned and one after each group.
func groupTable(groups []group, s seeds) (string, error) {
	o := sweep.CompareDesignsOptions{Kind: sweep.CompareProtocols, Start: s.start, Count: int(s.count), Level: faults.Swarm}
	var variants [][]group // the first n groups, then all but one
	for n := range len(groups) + 1 {
		variants = append(variants, groups[:n])
	}
	for i := range groups {
		variants = append(variants, slices.Concat(groups[:i], groups[i+1:]))
	}
	for _, v := range variants {
		d, err := alignedWith(v)
		if err != nil {
			return "", err
		}
		o.Columns = append(o.Columns, sweep.CompareDesign{Name: "aligned", Design: d})
	}
	r, err := sweep.CompareDesigns(context.Background(), o)
	if err != nil {
		return "", err
	}
	o.Level, o.Columns = faults.None, o.Columns[:len(groups)+1]
	faultless, err := sweep.CompareDesigns(context.Background(), o)
	if err != nil {
		return "", err
	}
	failing := func(c *sweep.CompareColumn) string {
		return fmt.Sprintf("%.1f%%", 100*float64(c.Runs-c.Holds)/float64(c.Runs))
	}
	table := "| Group | Fail without it | Fail after it | Failover, no faults | Failover, faults | Recopied |\n|---|--:|--:|--:|--:|--:|\n"
	for n, c := range r.Columns[:len(groups)+1] {
		name, without := "`aligned`", ""
		if n > 0 {
			name, without = fmt.Sprint(n), failing(r.Columns[len(groups)+n])
		}
		table += fmt.Sprintf("| %s | %s | %s | %.1f ms | %.1f s | %d |\n", name, without, failing(c),
			float64(faultless.Columns[n].Stops.MedianUs)/1e3, float64(c.Stops.MeanUs)/1e6, c.CopiedAgain)
	}
	return table, nil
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
		for _, property := range violated {
			byProperty[property]++
		}
	}
	text := fmt.Sprintf("With an unmodified source, `hardened` fails %d of %d seeds", failed, runs)
	for _, property := range slices.Sorted(maps.Keys(byProperty)) {
		text += fmt.Sprintf(", %d by `%s`", byProperty[property], property)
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
