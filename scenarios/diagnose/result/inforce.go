package result

import "slices"

// FaultsInForce are the faults under which some steps timed out or were refused. That is a fact, and no claim about the cause.
type FaultsInForce struct {
	Lines  []int  // of those steps
	Faults string // cites the steps of the faults
	Note   string // says all that in a sentence
}

// NoteFaultsInForce records x, and adds its note.
func (j *Journal) NoteFaultsInForce(x FaultsInForce) {
	j.inForce = append(j.inForce, x)
	j.AddNote(x.Note)
}

// FaultsInForceAt returns the faults under which the step on a line timed out or was refused. It is the zero value if there were none.
func FaultsInForceAt(t *Table, line int) FaultsInForce {
	if t.journal != nil {
		for _, x := range t.journal.inForce {
			if slices.Contains(x.Lines, line) {
				return x
			}
		}
	}
	return FaultsInForce{}
}
