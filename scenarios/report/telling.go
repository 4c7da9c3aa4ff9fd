package report

import (
	"fmt"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/runner"
)

// Tell is the calm run of a scenario as text for people: what the file says of it, the run in outline, what was violated or not
// as expected, and what was lost. name is how a command names the scenario. The error says that it cannot be run.
func Tell(name string, s *format.Scenario, d *runner.Design) (string, error) {
	d, err := d.Resolve(s)
	if err != nil {
		return "", err
	}
	o := &Outline{}
	r, err := diagnose.Run(s, runner.Options{Protocol: d.Config, CrossCheck: true}.With(o))
	if err != nil {
		return "", err
	}
	var b strings.Builder
	fmt.Fprintf(&b, "%s: %s\n\n%s\n%s\n", name, d.Flags(), s.Story, o.String())
	for _, v := range r.Verdicts {
		if v.Status == property.Violated {
			fmt.Fprintf(&b, "VIOLATED %v\n", runner.Worst(v))
		}
	}
	for _, x := range r.Failures {
		label := "UNMET EXPECTATION"
		if x.Unfinished() {
			label = "UNFINISHED STEP"
		}
		fmt.Fprintf(&b, "%s %s%s: %s\n", label, runner.AtLine(x.Line), x.Text, x.Message())
	}
	writeLosses(&b, r.Result)
	return b.String(), nil
}

// writeLosses appends the loss reports, those of partitions that fared alike once.
func writeLosses(b *strings.Builder, r *runner.Result) {
	var texts []string
	named := map[string][]string{}
	reports := r.Ledger.LossReports()
	for i := range reports {
		text := string(reports[i].AppendFate(nil, r.Names, roughly))
		if named[text] == nil {
			texts = append(texts, text)
		}
		named[text] = append(named[text], r.Names.Partition(reports[i].Partition))
	}
	for _, text := range texts {
		fmt.Fprintf(b, "%s%s", narrate.List(named[text]), text)
	}
}

// roughly spells a duration to a tenth of a second at most, so that partitions with nearly the same one are told together.
func roughly(d id.Duration) string {
	if d >= id.Minute {
		return spell.Age(d)
	}
	return fmt.Sprintf("%.1fs", float64(d)/float64(id.Second))
}
