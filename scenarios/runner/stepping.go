package runner

import (
	"mirrorsim/checkers"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// Prepare builds the topology of s without starting it. To run it, call Boot and Begin, then Turn until it returns false,
// then Finish.
func Prepare(s *format.Scenario, o Options) (*Execution, error) {
	s, err := validated(s)
	if err != nil {
		return nil, err
	}
	if o, err = o.resolve(s); err != nil {
		return nil, err
	}
	skipped := s.SkippedChecks(o.Protocol)
	if s, err = s.Under(o.Protocol); err != nil {
		return nil, err
	}
	w, err := wireUp(s, guarded(o.Protocol))
	if err != nil {
		return nil, err
	}
	r := newRun(w, o)
	r.Result.outOfScope = skipped
	if o.Story != nil {
		o.Story.listen(r)
	}
	return r, nil
}

// Suite returns the run's checkers. It is read-only because forks may share it.
func (r *Execution) Suite() *checkers.Suite { return r.watch().suite }

// InLivenessPhase reports whether the liveness phase has begun.
func (r *Execution) InLivenessPhase() bool { return r.watch().cover.Over }

// SetListener replaces the function that receives each event of a booted run.
func (r *Execution) SetListener(f func(*event.Event)) { r.watchToChange().listen = f }

// ResultSoFar returns the verdicts of an unfinished run, with enough context for [Result.Problems].
func (r *Execution) ResultSoFar() *Result {
	_, events, _ := r.World.Count()
	res := &Result{Verdicts: r.Suite().Verdicts(), Events: events, Names: &r.Names, points: r.watch().points, cluster: r.Cluster}
	r.judgeContract(res)
	r.judgeBound(res)
	return res
}

// Hooks is a Narrator made of functions. Nil functions are skipped.
type Hooks struct {
	Start func(r *Execution)                          // called before the nodes boot
	Step  func(r *Execution, number int, text string) // called when a step begins
	End   func(r *Execution)                          // called after the last step
	Next  Narrator                                    // another narrator of the same run, or nil
}

func (h *Hooks) listen(r *Execution) {
	if h.Start != nil {
		h.Start(r)
	}
	if h.Next != nil {
		h.Next.listen(r)
	}
}

func (h *Hooks) step(r *Execution, number int, text string) {
	if h.Step != nil {
		h.Step(r, number, text)
	}
	if h.Next != nil {
		h.Next.step(r, number, text)
	}
}

func (h *Hooks) end(r *Execution) {
	if h.End != nil {
		h.End(r)
	}
	if h.Next != nil {
		h.Next.end(r)
	}
}

// NextOwn is when the run does something by itself, if nothing happens before.
func (r *Execution) NextOwn() id.Duration {
	if len(r.Due) > 0 && r.Due[0].At < r.At.Limit {
		return min(r.Due[0].At, r.nextCheck())
	}
	return min(r.At.Limit, r.nextCheck())
}

// properties are those that a run is judged by; none means all. Of an explored run noHotLoop is not asked: between two ticks no
// time passes, so that a second has as many events as the ticks in it have work.
func (r *Execution) properties() (ids []string) {
	if !r.Lean {
		return nil
	}
	for _, p := range property.Properties() {
		if p.ID != property.NoHotLoop.String() {
			ids = append(ids, p.ID)
		}
	}
	return ids
}

// ViolatedProperties are the properties that are violated by now.
func (r *Execution) ViolatedProperties() []string {
	return r.ResultSoFar().ViolatedProperties()
}

// Coordinator returns the broker that coordinates partition p of mirror m on cluster c, or id.None.
func (r *Execution) Coordinator(c id.Cluster, m id.Mirror, p id.Partition) id.Node {
	n, _ := r.Ledger().Leader(c, r.statePartition(format.MirrorRef{Name: r.Names.Mirror(m)}, c, p))
	return n
}
