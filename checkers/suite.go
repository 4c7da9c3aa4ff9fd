package checkers

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/internal/fact"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
)

// makers is every checker, in the order in which they see an event.
var makers = []func() Checker{
	assertionChecker{}.Clone,
	epochOrderChecker{}.Clone,
	func() Checker { return &leaderEpoch{} },
	eraBoundaryChecker{}.Clone,
	logMatchingChecker{}.Clone,
	convergenceChecker{}.Clone,
	func() Checker { return &followerKeepsShared{} },
	func() Checker { return &durability{} },
	func() Checker { return &elections{} },
	coordinatorsChecker{}.Clone,
	acknowledgementChecker{}.Clone,
	readOnlyChecker{}.Clone,
	func() Checker { return &intentObeyed{} },
	func() Checker { return &oneWritableSide{} },
	noLoopChecker{}.Clone,
	topicIdentityChecker{}.Clone,
	func() Checker { return &metadataSync{} },
	func() Checker { return &syncOrder{} },
	func() Checker { return &offsetSyncOrder{} },
	clientEpochChecker{}.Clone,
	committedOffsetsChecker{}.Clone,
	producerResetChecker{}.Clone,
	transactionIsolationChecker{}.Clone,
	func() Checker { return &noHotLoop{} },
	readsChecker{}.Clone,
	lossAccountedChecker{}.Clone,
	func() Checker { return &failoverAvailable{} },
	safeDiscoveryChecker{}.Clone,
	func() Checker { return &promotedConfigs{} },
	func() Checker { return &outsideView{} },
	func() Checker { return &describedLag{} },
	func() Checker { return &promotionKeeps{} },
	func() Checker { return &electableComplete{} },
}

// Suite is the ledger and the checkers: all that watches a run. It has the methods of sim.Monitor but for Clone, which
// answers a *Suite.
type Suite struct {
	ledger   *Ledger
	checkers []Checker
	byKind   *[event.Kinds][]uint8 // which checkers an event goes to; never changed, shared by clones
	mirrors  mirrorChecks
	reporter Reporter
	finished bool
	lived    bool // the second phase was judged
	accepted []string
}

// NewSuite watches the properties of the given ids, all of them when none is given. An id that does not exist is an
// error that lists those that do.
func NewSuite(t Topology, ids ...string) (*Suite, error) {
	s := &Suite{ledger: NewLedger(t), byKind: new([event.Kinds][]uint8), mirrors: mirrorChecks{reader: fact.NewReader()}}
	if err := s.reporter.choose(ids); err != nil {
		return nil, err
	}
	for _, make := range makers {
		if c := make(); s.reporter.wants(c) {
			s.checkers = append(s.checkers, c)
			for _, k := range c.Kinds() {
				s.byKind[k] = append(s.byKind[k], uint8(len(s.checkers)-1))
			}
		}
	}
	return s, nil
}

func (r *Reporter) choose(ids []string) error {
	for i := range r.selected {
		r.selected[i] = len(ids) == 0
	}
	for _, name := range ids {
		i := slices.IndexFunc(property.Table[:], func(p Property) bool { return p.ID == name })
		if i < 0 {
			var all []string
			for i := range property.Table {
				all = append(all, property.Table[i].ID)
			}
			return fmt.Errorf("unknown property %q; valid properties: %s", name, strings.Join(all, ", "))
		}
		r.selected[i] = true
	}
	return nil
}

func (r *Reporter) wants(c Checker) bool {
	return slices.ContainsFunc(c.Properties(), func(p ID) bool { return r.selected[p] })
}

// Observe takes in the next event of the history and judges it.
func (s *Suite) Observe(e *event.Event) {
	e = fact.Stamp(s.ledger, e)
	s.ledger.Fold(e)
	s.mirrors.observe(s.ledger, e, &s.reporter)
	if !s.mirrors.reader.OutdatedState(s.ledger, e) {
		for _, i := range s.byKind[e.Kind] {
			s.checkers[i].Observe(s.ledger, e, &s.reporter)
		}
	}
	if s.reporter.unlocated {
		s.reporter.locate(s.ledger, e)
	}
}

// Finish judges what can only be judged at the end of the run. Call it once, after the last event.
func (s *Suite) Finish() {
	s.mirrors.finish(s.ledger, &s.reporter)
	for _, c := range s.checkers {
		c.Finish(s.ledger, &s.reporter)
	}
	s.finished = true
}

// Verdicts is what is known of each chosen property, in the order of Properties. Before Finish, a property that has not
// failed is Unknown. A run without a second phase has none on liveness.
func (s *Suite) Verdicts() []Verdict {
	var all []Verdict
	for i := range property.Table {
		if s.reporter.selected[i] && (s.lived || !property.Table[i].Liveness) && !property.Table[i].Sampled {
			all = append(all, s.reporter.verdict(ID(i), s.finished))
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
		if s.reporter.selected[i] && s.reporter.rows[i].violated > 0 {
			n++
		}
	}
	return n
}

// DetectedAt returns the index of the event that first revealed a violation of the named property. It returns 0 if no event did,
// which includes a violation that only Finish has found.
func (s *Suite) DetectedAt(name string) uint64 {
	if i := slices.IndexFunc(property.Table[:], func(p Property) bool { return p.ID == name }); i >= 0 {
		return s.reporter.rows[i].detected
	}
	return 0
}

// Count is how many violations of a property there are so far that count: those without an excuse.
func (s *Suite) Count(p ID) uint64 { return s.reporter.rows[p].violated }

// Ledger is the fold that the checkers read.
func (s *Suite) Ledger() *Ledger { return s.ledger }

// Clone is a copy of which neither side sees the other's events.
func (s *Suite) Clone() *Suite {
	c := &Suite{ledger: s.ledger.Clone(), byKind: s.byKind, mirrors: s.mirrors.clone(), reporter: s.reporter.clone(), finished: s.finished,
		lived: s.lived, accepted: slices.Clip(s.accepted)}
	c.checkers = make([]Checker, len(s.checkers))
	for i, x := range s.checkers {
		c.checkers[i] = x.Clone()
	}
	return c
}

// Share says that clones will be taken, by several goroutines at a time.
func (s *Suite) Share() {
	s.ledger.Share()
	s.mirrors.reader.Share()
}

// AppendState appends all that a later verdict depends on, without indexes and times.
func (s *Suite) AppendState(dst []byte) []byte {
	dst = s.mirrors.appendState(s.ledger.AppendState(dst))
	for _, x := range s.checkers {
		dst = x.AppendState(dst)
	}
	return s.reporter.appendState(dst)
}
