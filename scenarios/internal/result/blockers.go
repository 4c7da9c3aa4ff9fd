package result

import (
	"fmt"
	"strings"

	"mirrorsim/scenarios/format"
)

// Blockers are the facts that may explain a failed statement. They are recorded when it fails. Its message and the advice on it are
// both made from them.
type Blockers struct {
	Stopped     *StoppedTopic // the reason for a refused stop shortly before, or nil
	Misdirected *StoppedTopic // see [Journal.MisdirectedStop]
	Failed      *FailedMirror // nil unless the statement is a wait that depends on such a mirror
	Turn        int           // how often the step on its line had begun, as [Journal.Fail] has counted
}

// FailedMirror describes the FAILED partitions that a wait depends on, and that are not retried any more.
type FailedMirror struct {
	State    string            // a clause on the first of them
	Recovers []*format.Operate // the requests that restart them; empty if none of them can reach its source
	// Refused says that one of their topics has had its latest request refused. A recover after that request would come too late.
	Refused bool
}

// RecoverSteps names the recover requests within a sentence.
func (m *FailedMirror) RecoverSteps() string {
	var steps []string
	for _, request := range m.Recovers {
		steps = append(steps, fmt.Sprintf("`%s`", request.AppendText(nil)))
	}
	return strings.Join(steps, " and ")
}

// Fact describes m without a claim that any step would let the wait finish.
func (m *FailedMirror) Fact() string {
	if len(m.Recovers) == 0 {
		return m.State + ", and its source is still unreachable"
	}
	return m.State + ", and is not tried again without " + m.RecoverSteps()
}

// String describes m in the message of the wait.
func (m *FailedMirror) String() string {
	if len(m.Recovers) == 0 || m.Refused {
		return m.Fact()
	}
	return fmt.Sprintf("%s, so add %s before this step, once the cause is gone", m.State, m.RecoverSteps())
}

// Fail notes that the statement with a line and a text has failed. It does nothing if j is nil.
func (j *Journal) Fail(line int, text string, b Blockers) {
	if j == nil {
		return
	}
	for _, s := range j.steps {
		if s.Line == line {
			b.Turn++
		}
	}
	j.blockers[statement{line: line, step: text}] = b
}

// BlockersOf returns what [Journal.Fail] has noted for a statement in the run of t.
func BlockersOf(t *Table, line int, text string) Blockers {
	return t.blockers[statement{line: line, step: text}]
}
