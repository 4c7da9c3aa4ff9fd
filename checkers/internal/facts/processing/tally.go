package processing

import (
	"maps"
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/model/id"
)

// Tally is the verdict on an application's inputs. Each list is ordered by partition and offset.
type Tally struct {
	Inputs    int     // that were judged
	NoResult  []Fault // one for each input that lacks a result in some output topic
	Several   []Fault // one for each input that has more than one result in some output topic
	NoInput   []Fault // one for each result whose input is not there
	Undecided int64   // inputs that may have exactly one result
}

// Fault is an input whose results are wrong in one output topic.
type Fault struct {
	Cluster     id.Cluster // on which the input was looked for
	Partition   id.Partition
	Offset      int64
	Output      string
	ProcessedOn book.Clusters // where it was processed in a transaction that committed
}

// verdict is the judgement of one input.
type verdict struct {
	judged, undecided          bool
	noResult, several, noInput []Fault
}

// verdicts are those on the inputs of one partition.
type verdicts map[book.Key]verdict

// merge adds the verdicts by another reading of the logs. An input has every fault that some reading finds.
func (all verdicts) merge(other verdicts) {
	longer := func(x, y []Fault) []Fault {
		if len(y) > len(x) {
			return y
		}
		return x
	}
	for k, y := range other {
		x := all[k]
		all[k] = verdict{
			judged:    x.judged || y.judged,
			undecided: x.undecided || y.undecided,
			noResult:  longer(x.noResult, y.noResult),
			several:   longer(x.several, y.several),
			noInput:   longer(x.noInput, y.noInput),
		}
	}
}

// add counts the verdicts on one more partition.
func (t *Tally) add(all verdicts) {
	for _, k := range slices.SortedFunc(maps.Keys(all), book.CompareKeys) {
		v := all[k]
		t.Inputs += int(id.Bit(v.judged))
		t.NoResult = append(t.NoResult, v.noResult...)
		t.Several = append(t.Several, v.several...)
		t.NoInput = append(t.NoInput, v.noInput...)
		if v.undecided && len(v.noResult)+len(v.several)+len(v.noInput) == 0 {
			t.Undecided++
		}
	}
}
