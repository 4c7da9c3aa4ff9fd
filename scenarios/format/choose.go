package format

import (
	"strings"

	"mirrorsim/scenarios/textfile"
	"mirrorsim/sim/choice"
)

// parseChoose reads a deviation from the calm schedule: label, subject, the how-manieth from 0, and the answer:
//
//	choose net-delay 258 #3=2
//
// These lines are written by the shrinker. choice.Key says what a subject is.
func parseChoose(l *line) {
	label, err := choice.Parse(l.word("a label"))
	if l.err == nil && err != nil {
		l.fail(l.words[1], "unknown label", labels()...)
	}
	const most = 1<<32 - 1
	var d choice.Deviation
	d.Key.Label = label
	if w := l.word("a subject"); l.err == nil {
		d.Key.Subject = uint32(l.number(w, w, 0, most))
	}
	w := l.word("#NTH=VALUE")
	nth, value, ok := strings.Cut(strings.TrimPrefix(w, "#"), "=")
	if l.err == nil && (!ok || w[0] != '#') {
		l.fail(w, "not of the form #NTH=VALUE", "#NTH=VALUE")
	}
	d.Key.Nth = uint32(l.number(w, nth, 0, most))
	d.Value = uint32(l.number(w, value, 1, most))
	if l.p.chosen[d.Key] {
		l.fail(w, "duplicate choose line")
	}
	l.p.chosen[d.Key] = true
	l.p.s.Schedule = append(l.p.s.Schedule, d)
	if note := l.p.pos().Note; note != "" {
		l.p.s.ScheduleNote = strings.TrimPrefix(l.p.s.ScheduleNote+"\n"+note, "\n")
	}
}

// ChooseLines returns the line numbers of the choose statements in a scenario or recording that parses, in the order of
// Scenario.Schedule.
func ChooseLines(src []byte) (lines []int) {
	text, err := textfile.Decode(src)
	if err != nil {
		return nil
	}
	number := 0
	for line := range strings.Lines(text) {
		number++
		if words, _, _ := splitLine(line); len(words) > 0 && words[0] == "choose" {
			lines = append(lines, number)
		}
	}
	return lines
}

func labels() []string {
	return numbered(choice.Labels, func(i int) string { return choice.Label(i).String() })
}
