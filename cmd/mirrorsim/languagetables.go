package main

import (
	"cmp"
	"fmt"
	"strings"

	"mirrorsim/checkers/ledger"
	"mirrorsim/faults"
	"mirrorsim/model/point"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// referenceTables are the tables of the reference, in order.
var referenceTables = []struct {
	title string
	head  []string
	rows  func() [][]string
}{
	{"Fault kinds", []string{"Fault", "Effect"}, faultRows},
	{"Failpoints", []string{"Failpoint", "Reached when"}, pointRows},
	{"Loss categories", []string{"Category", "Counts", "Cluster to name"}, headingRows},
	{"Allowances of expect no-loss", []string{"Category", "Accepts records that were"}, allowanceRows},
	{"Failure reasons", []string{"After FAILED", "Reasons"}, reasonRows},
}

// languageTables returns the Markdown tables that "mirrorsim help language" prints.
func languageTables() string {
	var b strings.Builder
	for _, t := range referenceTables {
		fmt.Fprintf(&b, "### %s\n\n| %s |\n|%s\n", t.title, strings.Join(t.head, " | "), strings.Repeat("---|", len(t.head)))
		for _, row := range t.rows() {
			fmt.Fprintf(&b, "| %s |\n", strings.Join(row, " | "))
		}
		b.WriteByte('\n')
	}
	var names []string
	for k := range record.ConfigKey(record.ConfigKeys) {
		names = append(names, strings.Join(k.Names(), " or "))
	}
	configs := strings.Join(names, ", ")
	fmt.Fprintf(&b, "### Topic configs\n\nThe model stores %s, and syncs those that the mirror does not exclude. "+
		"Only the controller sets mirror.name.\n", configs)
	return b.String()
}

func faultRows() (rows [][]string) {
	for i, word := range faults.Kinds() {
		rows = append(rows, []string{word, faults.Kind(i).Doc()})
	}
	return rows
}

func pointRows() (rows [][]string) {
	for p := point.None + 1; int(p) < point.Points; p++ {
		rows = append(rows, []string{p.String(), p.Doc()})
	}
	return rows
}

func reasonRows() [][]string {
	retried := map[bool][]string{}
	for r := record.NoReason + 1; int(r) < record.NumReasons; r++ {
		retried[r.Retryable()] = append(retried[r.Retryable()], r.Token())
	}
	return [][]string{
		{"retried automatically", strings.Join(retried[true], ", ")},
		{"needs `recover` or `stop`", strings.Join(retried[false], ", ")},
	}
}

func allowanceRows() (rows [][]string) {
	for _, c := range ledger.Categories() {
		if c.Allowable() {
			rows = append(rows, []string{c.String(), cmp.Or(c.Predicate(), "skipped by a group or a consumer")})
		}
	}
	return rows
}

func headingRows() (rows [][]string) {
	for _, h := range format.Headings() {
		rows = append(rows, []string{h.String(), h.Doc(), h.Cluster()})
	}
	return rows
}
