package runner

import "strings"

// failureText is the message of a [Failure] in its two parts. Only this file knows how Failure.Got joins them, and [Unmet] gives the
// first part to all code that compares failures.
type failureText struct {
	// identity is the actual value, with the steps that were refused before.
	identity string
	// situation describes the topics that were in the way, or is "". It depends on the schedule, on line numbers and on other clusters, so
	// two runs with the same failure can differ in it.
	situation string
	moment    failureMoment
}

// failureMoment introduces a situation.
type failureMoment string

const (
	atTimeout failureMoment = "; at the timeout, "
	atRefusal failureMoment = "; at the refusal, "
)

// addSituation puts a fact, which may be "", before the others.
func (t *failureText) addSituation(fact string) {
	if fact != "" && t.situation != "" {
		fact += "; "
	}
	t.situation = fact + t.situation
}

func (t failureText) String() string {
	if t.situation == "" {
		return t.identity
	}
	return t.identity + string(t.moment) + t.situation
}

// text is the inverse of [failureText.String].
func (f Failure) text() failureText {
	for _, moment := range []failureMoment{atTimeout, atRefusal} {
		if identity, situation, found := strings.Cut(f.Got, string(moment)); found {
			return failureText{identity, situation, moment}
		}
	}
	return failureText{identity: f.Got}
}
