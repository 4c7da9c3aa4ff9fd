package checkers

import (
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/checks/failover"
	"mirrorsim/checkers/internal/checks/intent"
	"mirrorsim/checkers/internal/checks/kipsteps"
	"mirrorsim/checkers/internal/checks/loss"
	"mirrorsim/checkers/internal/checks/replication"
	"mirrorsim/checkers/internal/checks/responses"
	"mirrorsim/checkers/internal/checks/syncing"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
)

// newCheckers returns the checkers of a new run, in the order in which they see an event. Where two report the same property at one
// event, that is the order of the violations.
func newCheckers() []checks.Checker {
	return slices.Concat(
		[]checks.Checker{assertionChecker{}},
		kipsteps.Checkers(),
		replication.Checkers(),
		loss.Checkers(),
		responses.Checkers(),
		intent.Checkers(),
		syncing.Checkers(),
		[]checks.Checker{&outsideView{}},
	)
}

// Suite is the ledger and the checkers: all that watches a run. It has the methods of sim.Monitor but for Clone, which
// answers a *Suite.
type Suite struct {
	ledger   *Ledger
	checkers []checks.Checker
	byKind   *[event.Kinds][]uint8 // which checkers an event goes to; never changed, shared by clones
	mirrors  failover.Checks
	tally    checks.Tally
	unjudged bool // only the ledger takes events
	finished bool
	lived    bool // the second phase was judged
	accepted []string
}

// NewSuite watches the properties of the given ids, all of them when none is given. An id that does not exist is an
// error that lists those that do.
func NewSuite(t ledger.Topology, ids ...string) (*Suite, error) {
	s := &Suite{ledger: ledger.NewLedger(t), byKind: new([event.Kinds][]uint8), mirrors: failover.New()}
	if err := s.tally.Select(ids); err != nil {
		return nil, err
	}
	for _, c := range newCheckers() {
		if slices.ContainsFunc(c.Properties(), s.tally.Selected) {
			s.checkers = append(s.checkers, c)
			for _, k := range c.Kinds() {
				s.byKind[k] = append(s.byKind[k], uint8(len(s.checkers)-1))
			}
		}
	}
	return s, nil
}

// KeepEveryViolation lifts the bound of [property.KeptViolations]. Call it before the first event.
func (s *Suite) KeepEveryViolation() { s.tally.KeepAll() }

// Observe takes in the next event of the history and judges it.
func (s *Suite) Observe(e *event.Event) {
	e = failover.Stamp(s.ledger, e)
	s.ledger.Fold(e)
	if s.unjudged {
		return
	}
	s.mirrors.Observe(s.ledger, e, &s.tally.Reporter)
	if !s.mirrors.Outdated(s.ledger, e) {
		for _, i := range s.byKind[e.Kind] {
			s.checkers[i].Observe(s.ledger, e, &s.tally.Reporter)
		}
	}
	s.tally.Locate(s.ledger, e)
}

// Finish judges what can only be judged at the end of the run. Call it once, after the last event.
func (s *Suite) Finish() {
	s.mirrors.Finish(s.ledger, &s.tally.Reporter)
	for _, c := range s.checkers {
		c.Finish(s.ledger, &s.tally.Reporter)
	}
	s.finished = true
}

// Verdicts is what is known of each chosen property, in the order of Properties. Before Finish, a property that has not
// failed is Unknown. A run without a second phase has none on liveness.
func (s *Suite) Verdicts() []property.Verdict {
	var all []property.Verdict
	for i := range property.Table {
		if s.tally.Selected(property.ID(i)) && (s.lived || !property.Table[i].Liveness) && !property.Table[i].Sampled {
			all = append(all, s.tally.Verdict(property.ID(i), s.finished))
		}
	}
	return all
}

// Violated tells whether a chosen property has been violated so far.
func (s *Suite) Violated() bool {
	return s.Fallen() > 0
}

// Fallen is how many of the chosen properties have been violated so far.
func (s *Suite) Fallen() int {
	n := 0
	for i := range property.Table {
		if s.tally.Selected(property.ID(i)) && s.tally.Count(property.ID(i)) > 0 {
			n++
		}
	}
	return n
}

// DetectedAt returns the index of the event that first revealed a violation of the named property. It returns 0 if no event did,
// which includes a violation that only Finish has found.
func (s *Suite) DetectedAt(name string) uint64 {
	if i := slices.IndexFunc(property.Table[:], func(p property.Property) bool { return p.ID == name }); i >= 0 {
		return s.tally.DetectedAt(property.ID(i))
	}
	return 0
}

// Count is how many violations of a property there are so far that count: those without an excuse.
func (s *Suite) Count(p property.ID) uint64 { return s.tally.Count(p) }

// Ledger is the fold that the checkers read.
func (s *Suite) Ledger() *Ledger { return s.ledger }

// Clone is a copy of which neither side sees the other's events.
func (s *Suite) Clone() *Suite {
	c := &Suite{ledger: s.ledger.Clone(), byKind: s.byKind, mirrors: s.mirrors.Clone(), tally: s.tally.Clone(), finished: s.finished,
		unjudged: s.unjudged, lived: s.lived, accepted: slices.Clip(s.accepted)}
	c.checkers = make([]checks.Checker, len(s.checkers))
	for i, x := range s.checkers {
		c.checkers[i] = x.Clone()
	}
	return c
}

// CloneLedger is Clone for a fork whose verdicts nobody reads. The copy keeps its ledger up to date, and checks nothing.
func (s *Suite) CloneLedger() *Suite {
	return &Suite{ledger: s.ledger.Clone(), mirrors: failover.New(), tally: s.tally.Clone(), unjudged: true}
}

// Share says that clones will be taken, by several goroutines at a time.
func (s *Suite) Share() {
	s.ledger.Share()
	s.mirrors.Share()
}

// AppendState appends all that a later verdict depends on, without indexes and times.
func (s *Suite) AppendState(dst []byte) []byte {
	dst = s.mirrors.AppendState(s.ledger.AppendState(dst))
	for _, x := range s.checkers {
		dst = x.AppendState(dst)
	}
	return s.tally.AppendState(dst)
}
