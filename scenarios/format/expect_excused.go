package format

import (
	"slices"
	"strings"
)

// Excused declares that a fault outside the fault model may break these properties:
//
//	expect excused durability,linearizable-log
type Excused struct{ Properties []string }

func parseExcused(l *line) Expectation {
	var e Excused
	l.someItems("PROPERTY,PROPERTY", "on-schedule", func() {
		p := l.property()
		if slices.Contains(e.Properties, p) {
			l.fail(p, "this property is given twice")
		}
		e.Properties = append(e.Properties, p)
	})
	return e
}

// AppendText appends the expectation.
func (e Excused) AppendText(dst []byte) []byte {
	return append(dst, "excused "+strings.Join(e.Properties, ",")...)
}

// Check returns nil, because excuses are final only when the run ends. The runner reviews them then.
func (Excused) Check(View) error { return nil }
