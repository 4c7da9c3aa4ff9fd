package main

import (
	"cmp"
	"fmt"
	"strings"
	"text/tabwriter"

	"github.com/spf13/cobra"

	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/runner"
)

func scenariosCommand(asJSON *bool) *cobra.Command {
	c := &cobra.Command{
		Use:   "scenarios",
		Short: "List, show, verify and format scenarios",
		Long:  "List, show, verify and format scenarios.\n\n" + languageHelp(),
		RunE:  commandMissing,
	}
	c.AddCommand(listCommand(asJSON), showCommand(asJSON), verifyCommand(asJSON), fmtCommand(asJSON))
	return c
}

// listed is one scenario of the catalogue.
type listed struct {
	Name  string `json:"name"`            // of the scenario
	Title string `json:"title,omitempty"` // a one-line summary; only from list
	Story string `json:"story"`           // what it tells
	Text  string `json:"text,omitempty"`  // the file, of show
	Run   string `json:"run,omitempty"`   // told as show --story tells it
}

// listing is scenarios of the catalogue as JSON, schema mirrorsim.scenarios/1.
type listing struct {
	Schema    string   `json:"schema"`             // mirrorsim.scenarios/1
	Scenarios []listed `json:"scenarios"`          // of the catalogue
	Findings  []listed `json:"findings,omitempty"` // the built-in findings; only from list
}

func listCommand(asJSON *bool) *cobra.Command {
	return &cobra.Command{
		Use:   "list",
		Short: "List the built-in test cases and findings",
		Args:  arguments(0, 0),
		RunE: func(c *cobra.Command, _ []string) error {
			cases, caseTitles, errCases := summarize(catalogue.All())
			flaws, flawTitles, errFlaws := summarize(findings.All())
			if err := cmp.Or(errCases, errFlaws); err != nil {
				return err
			}
			printReport(c.OutOrStdout(), *asJSON, listing{Schema: "mirrorsim.scenarios/1", Scenarios: cases, Findings: flaws},
				"Test cases (mirrorsim run NAME):\n"+caseTitles+
					"\nFindings (mirrorsim run NAME --protocol REVISION; ranked in FINDINGS.md):\n"+flawTitles)
			return nil
		},
	}
}

// summarize returns the name, title and description of each file, and a table of the titles.
func summarize(files []catalogue.File) (list []listed, titles string, err error) {
	var b strings.Builder
	table := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	for _, f := range files {
		s, err := f.Scenario()
		if err != nil {
			return nil, "", err
		}
		list = append(list, listed{Name: f.Name, Title: s.Title.Text, Story: s.Story})
		fmt.Fprintf(table, "  %s\t%s\n", f.Name, s.Title.Text)
	}
	err = table.Flush()
	return list, b.String(), err
}

func showCommand(asJSON *bool) *cobra.Command {
	var design designFlags
	var story bool
	c := &cobra.Command{
		Use:   "show SCENARIO",
		Short: "Print a scenario file, or a short trace of its run",
		Long: "Print a scenario file. With --story, run it on the default schedule and print a short trace instead:\n" +
			"each step, the logs that changed, and any lost records.",
		Example: "  mirrorsim scenarios show F1\n  mirrorsim scenarios show F1 --story\n  mirrorsim scenarios show F4 --story --set marker=none",
		Args:    arguments(1, 1),
		RunE: func(c *cobra.Command, args []string) error {
			for _, flag := range []string{"protocol", "set"} {
				if !story && c.Flags().Changed(flag) {
					return together(flag, "it chooses the design of a run", "with --story, which runs the scenario")
				}
			}
			s, err := load(args[0])
			if err != nil {
				return err
			}
			x := listed{Name: s.Name, Story: s.Story, Text: string(s.AppendText(nil))}
			if story {
				if x.Run, err = tellStory(args[0], s, &design); err != nil {
					return err
				}
			}
			printReport(c.OutOrStdout(), *asJSON, listing{Schema: "mirrorsim.scenarios/1", Scenarios: []listed{x}}, cmp.Or(x.Run, x.Text))
			return nil
		},
	}
	design.add(c, ofScenario)
	c.Flags().BoolVar(&story, "story", false, "run the scenario and print a short trace")
	return c
}

// tellStory is the story of a calm run.
func tellStory(name string, s *format.Scenario, design *designFlags) (string, error) {
	d, err := runner.Choose(s, design.revision, design.sets)
	if err != nil {
		return "", err
	}
	if !isFile(name) {
		name = s.Name // as the catalogue writes it
	}
	return report.Tell(name, s, d)
}
