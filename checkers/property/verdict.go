package property

import (
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/id"
)

// Status is what is known of a property at the end of a run.
type Status uint8

// The statuses. A run is violated if one property is, else unknown if one is.
const (
	Holds        Status = iota // it had occasions to fail and did not
	Violated                   // it failed within the fault budget
	NotPromised                // the run went beyond the budget under which it is promised, whether it failed or not
	NotExercised               // it had no occasion to fail: not a pass
	Unknown                    // the run was not finished
)

var statusNames = [...]string{"holds", "violated", "not promised", "not exercised", "unknown"}

// String is the word that verdicts are printed with.
func (s Status) String() string { return statusNames[s] }

// ExitStatus returns that of a command with this verdict: 0 if it holds, 1 if it is violated, and otherwise 4.
func (s Status) ExitStatus() int {
	switch s {
	case Holds:
		return 0
	case Violated:
		return 1
	}
	return 4
}

// Violation is two facts that contradict each other, in words for people, and the events that show them.
type Violation struct {
	Sentence string    // names cluster, partition, replica and offsets
	Facts    [2]string // the earlier fact and the later one
	Events   [2]uint64 // the indexes of their events; 0 and 0 when a fact is that something is missing
	Site     Site      // zero if unknown
	Harm     Harm
	Detail   symptom.Detail // for programs, which must not parse Sentence or Facts
}

// Site says where a violation was detected, independently of its wording. Failures are grouped by property and Check.
type Site struct {
	Check     string // distinguishes the checks of one property; by default the kind of event that revealed the violation
	Cluster   id.Cluster
	Partition id.Partition // topic 0: unknown, and so is Cluster
}

// Verdict is what a run says of one property.
type Verdict struct {
	Property   string
	Status     Status
	Occasions  uint64      // how often it could have failed
	Blind      uint64      // how many of those were derived checks on a damaged partition, whose failure would be excused
	Count      uint64      // of violations
	Violations []Violation // the first 16 that say something different
	Why        string      // NotPromised: how the run went beyond the budget

	// Suspended counts the checks that were not made, such as those whose time bound a fault has deferred. Occasions leaves them out.
	Suspended uint64
	// NotJudged is the reason for the first blind or suspended check. It is empty if there was none.
	NotJudged string
}

// KeptViolations bounds the violations that are kept of one property; all are counted.
const KeptViolations = 16
