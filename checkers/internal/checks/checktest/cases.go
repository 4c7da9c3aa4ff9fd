package checktest

import (
	"strings"
	"testing"

	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
)

// StateCase is a history, the status that a property has in it, and the reason where nothing is promised.
// It is an alias so that the tables of other packages can leave out the field names.
type StateCase = struct {
	Name  string
	Want  property.Status
	Why   string           // a prefix of the verdict's reason, or empty if it must have none
	Build func(b *Builder) // what happens after boot
}

// RunStates builds each case on two clusters, and compares the verdict on the property.
func RunStates(t *testing.T, property property.ID, cases []StateCase) {
	for _, c := range cases {
		t.Run(c.Name, func(t *testing.T) {
			b := &Builder{}
			b.Boot()
			c.Build(b)
			v := b.Verdict(t, TwoClusters, property)
			if v.Status != c.Want || !strings.HasPrefix(v.Why, c.Why) || (v.Why == "") != (c.Why == "") {
				t.Errorf("%s is %v because %q, want %v because %q: %v", property, v.Status, v.Why, c.Want, c.Why, v.Violations)
			}
		})
	}
}

// Defect is a history that violates a property. It is an alias for the same reason as StateCase.
type Defect = struct {
	Name     string
	Property property.ID
	Words    []string // one violation's message has them all
	Build    func(t *testing.T) []event.Event
}

// Detects returns a test that fails unless the checkers report the defect.
func Detects(d Defect) func(t *testing.T) {
	return func(t *testing.T) {
		WantViolated(t, Judge(t, d.Build(t)), d.Property.String(), d.Words...)
	}
}
