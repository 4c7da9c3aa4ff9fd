package pages

import (
	"fmt"
	"strings"

	"mirrorsim/faults"
	"mirrorsim/model/point"
	"mirrorsim/model/record"
	"mirrorsim/model/setting"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim/choice"
)

// referenceTables are the tables of the reference, in order.
var referenceTables = []struct {
	title string
	head  []string
	rows  func() [][]string
}{
	{"Settings", []string{"Setting", "Default", "Meaning"}, settingRows},
	{"Fault kinds", []string{"Fault", "Effect"}, faultRows},
	{"Failpoints", []string{"Failpoint", "Reached when"}, pointRows},
	{"Loss categories", []string{"Category", "Counts", "Cluster to name"}, headingRows},
	{"Failure reasons", []string{"After FAILED", "Reasons"}, reasonRows},
	{"Choices", []string{"Label", "Value", "Subject"}, choiceRows},
}

// Reference returns the generated part of docs/scenario-language.md. The error is always nil.
func Reference() (string, error) {
	var b strings.Builder
	for _, t := range referenceTables {
		fmt.Fprintf(&b, "### %s\n\n| %s |\n|%s\n", t.title, strings.Join(t.head, " | "), strings.Repeat("---|", len(t.head)))
		for _, row := range t.rows() {
			fmt.Fprintf(&b, "| %s |\n", strings.Join(row, " | "))
		}
		b.WriteByte('\n')
	}
	fmt.Fprintf(&b, "### Topic configs\n\nThe model stores and syncs %s.\n", strings.Join(record.ConfigNames(), ", "))
	return b.String(), nil
}

// code is a word as the pages set words of scenario files.
func code(word string) string { return "`" + word + "`" }

func settingRows() (rows [][]string) {
	s := setting.Default()
	s.FailureAttempts = runner.ScenarioAttempts
	for _, x := range s.Table() {
		value := ""
		if x.Duration != nil {
			value = x.Duration.String()
		} else {
			value = fmt.Sprint(*x.Number)
		}
		rows = append(rows, []string{code(x.Key), value, x.Doc})
	}
	return rows
}

func faultRows() (rows [][]string) {
	for i, word := range faults.Kinds() {
		rows = append(rows, []string{code(word), faults.Kind(i).Doc()})
	}
	return rows
}

func pointRows() (rows [][]string) {
	for p := point.None + 1; int(p) < point.Points; p++ {
		rows = append(rows, []string{code(p.String()), p.Doc()})
	}
	return rows
}

func reasonRows() [][]string {
	retried := map[bool][]string{}
	for r := record.NoReason + 1; int(r) < record.NumReasons; r++ {
		retried[r.Retryable()] = append(retried[r.Retryable()], code(r.Token()))
	}
	return [][]string{
		{"retried automatically", strings.Join(retried[true], ", ")},
		{"needs `recover` or `stop`", strings.Join(retried[false], ", ")},
	}
}

func headingRows() (rows [][]string) {
	for _, h := range format.Headings() {
		rows = append(rows, []string{code(h.String()), h.Doc(), h.Cluster()})
	}
	return rows
}

func choiceRows() (rows [][]string) {
	for l := range choice.Labels {
		asks, subject := choice.Label(l).Doc()
		rows = append(rows, []string{code(choice.Label(l).String()), asks, subject})
	}
	return rows
}
