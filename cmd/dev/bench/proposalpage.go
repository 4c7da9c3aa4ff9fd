package main

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// proposalPage is docs/proposal.md, which is the only list of the proposed options. Each is written NAME=TOKEN.
type proposalPage struct {
	smallest []string // the smallest set of fixes without a wire or disk change
	spare    []string // other options without such a change
	groups   []group  // from the smallest set to hardened
}

// group is one numbered section of the proposal.
type group struct {
	title string
	sets  []string
	text  string
}

var (
	sectionStart = regexp.MustCompile(`\n##+ `)
	groupTitle   = regexp.MustCompile(`^\d+\. `)
	quotedOption = regexp.MustCompile("`([a-z-]+=[a-z-]+)`")
)

func optionsIn(text string) (options []string) {
	for _, match := range quotedOption.FindAllStringSubmatch(text, -1) {
		options = append(options, match[1])
	}
	return options
}

func parseProposal(text string) (page proposalPage, err error) {
	for _, section := range sectionStart.Split(text, -1) {
		switch title, _, _ := strings.Cut(section, "\n"); {
		case title == "The smallest set":
			page.smallest = optionsIn(section)
		case title == "Options left out":
			page.spare = optionsIn(section)
		case groupTitle.MatchString(title):
			page.groups = append(page.groups, group{title, optionsIn(section), section})
		}
	}
	if len(page.smallest) == 0 || len(page.groups) == 0 {
		return page, errors.New("no smallest set, or no numbered sections")
	}
	return page, nil
}

// with returns the options of the smallest set and of the groups.
func (p proposalPage) with(groups []group) []string {
	options := slices.Clone(p.smallest)
	for _, g := range groups {
		options = append(options, g.sets...)
	}
	return options
}

func alignedWith(options []string) (*runner.Design, error) {
	return runner.Choose(&format.Scenario{}, "aligned", options)
}

// replaceBlock returns text with body as the content of the generated block of that name.
func replaceBlock(text, name, body string) (string, error) {
	start, end := "<!-- generated: "+name+" -->", "<!-- end of generated -->"
	before, rest, _ := strings.Cut(text, start)
	_, after, found := strings.Cut(rest, end)
	if !found {
		return "", fmt.Errorf("no block from %s to %s", start, end)
	}
	return before + start + "\n\n" + strings.TrimSpace(body) + "\n\n" + end + after, nil
}
