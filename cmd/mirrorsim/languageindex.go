package main

import (
	"fmt"
	"strings"

	"mirrorsim/checkers/ledger"
	"mirrorsim/faults"
	"mirrorsim/model/point"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

const languageIntroduction = `An index of the keywords of scenario files. These pages define them:

  docs/runbook-reference.md   declarations, steps, faults, expectations, losses and warnings
  docs/protocol-testing.md    failpoints, choose, wrong, live, the scopes under and unless, epoch names and initial logs

"mirrorsim scenarios --help" lists the settings.`

// languageIndex returns the text of "mirrorsim help language". Syntax errors refer to it for the lists that are too long to print.
func languageIndex() string {
	statements, conditions, expectations, errorCodes := format.Keywords()
	retried, notRetried := failureReasons()
	var b strings.Builder
	b.WriteString(languageIntroduction)
	for _, list := range []struct {
		title string
		words []string
	}{
		{"Statements", statements},
		{"After until", conditions},
		{"After expect", expectations},
		{"After expect no-loss except", keywordsOf(allowances())},
		{"Codes of expect error", errorCodes},
		{"After fault", faults.Kinds()},
		{"After at-point", keywordsOf(failpoints())},
		{"Failure reasons that are retried", retried},
		{"Failure reasons that need recover or stop", notRetried},
		{"Topic configs", topicConfigNames()},
	} {
		fmt.Fprintf(&b, "\n\n%s:\n%s", list.title, indentedList(list.words))
	}
	return b.String()
}

// indentedList fills indented lines with the words, separated by commas.
func indentedList(words []string) string {
	const indent, width = "  ", 120
	var lines []string
	for word := range strings.FieldsSeq(strings.Join(words, ", ")) {
		if last := len(lines) - 1; last >= 0 && len(lines[last])+1+len(word) <= width {
			lines[last] += " " + word
		} else {
			lines = append(lines, indent+word)
		}
	}
	return strings.Join(lines, "\n")
}

func keywordsOf[T fmt.Stringer](values []T) (names []string) {
	for _, v := range values {
		names = append(names, v.String())
	}
	return names
}

func allowances() (list []ledger.Category) {
	for _, c := range ledger.Categories() {
		if c.Allowable() {
			list = append(list, c)
		}
	}
	return list
}

func failpoints() (list []point.Point) {
	for p := point.None + 1; int(p) < point.Points; p++ {
		list = append(list, p)
	}
	return list
}

func failureReasons() (retried, notRetried []string) {
	for r := record.NoReason + 1; int(r) < record.NumReasons; r++ {
		if r.Retryable() {
			retried = append(retried, r.Token())
		} else {
			notRetried = append(notRetried, r.Token())
		}
	}
	return retried, notRetried
}

func topicConfigNames() (names []string) {
	for k := range record.ConfigKey(record.ConfigKeys) {
		names = append(names, strings.Join(k.Names(), " or "))
	}
	return names
}
