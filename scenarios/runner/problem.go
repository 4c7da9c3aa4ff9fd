package runner

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"math"
	"regexp"
	"slices"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/point"
	"mirrorsim/scenarios/internal/lists"
)

// Problem is one thing that a run failed by, with the group that it belongs to: failures of one group are likely to have
// one reason.
type Problem struct {
	Property string        // its id, or Expectation, or Determinism
	Sentence string        // what contradicts what, for people
	Group    string        // 4 hex digits: a hash of the property and the check that failed
	Harm     property.Harm // unknown for an expectation
	Trail    []string      // the last points of the protocol before it, with nodes named by role

	Identity Identity

	at uint64 // the index of the later event that shows it
}

// String returns the property, the harm and the sentence.
func (p Problem) String() string {
	if p.Property == Expectation {
		return p.Property + ": " + p.Sentence
	}
	return fmt.Sprintf("%s (%v): %s", p.Property, p.Harm, p.Sentence)
}

// Worst returns the violation with the worst harm among the violated verdicts, or the zero Problem. It has no group or trail.
func Worst(verdicts ...property.Verdict) (worst Problem) {
	for _, v := range verdicts {
		for _, x := range v.Violations {
			if v.Status == property.Violated && (worst.Property == "" || x.Harm > worst.Harm) {
				worst = Problem{Property: v.Property, Sentence: x.Sentence, Harm: x.Harm}
			}
		}
	}
	return worst
}

// Problems that are not those of a property of package checkers.
const (
	Expectation = "expectation" // an expectation that was not met, or a step that did not complete
	Determinism = "determinism" // the same run, done twice, differed
	// LeaderContract is violated by a leader under test that breaks the contract of package leader. Other runs have no verdict on it.
	LeaderContract = "leader-contract"
)

// trailLength is the number of failpoints in a trail.
const trailLength = 5

// pointReached is where the protocol was at an event: a point that a broker reached, for which partition.
type pointReached struct {
	index     uint64
	node      id.Node
	point     point.Point
	leads     bool         // the node leads the partition by its cluster's metadata log
	partition id.Partition // topic 0: unknown
}

// note keeps the points at which a partition has come further: what lies between them depends on who coordinates.
// A point does not say which partition it is about; the event before it, from the same step, does.
func (w *watch) note(e *event.Event) {
	at := pointReached{index: e.Index, node: e.Node, partition: e.Partition}
	if e.Kind == event.PointReached {
		at.point = typed.AsPointReached(e).Point
		at.partition = id.Partition{}
		if w.last.node == e.Node {
			at.partition = w.last.partition
		}
		leader, _ := w.suite.Ledger().Leader(w.cluster[e.Node], at.partition)
		at.leads = leader == e.Node
		if at.point.Progress() {
			w.points = append(w.points, at)
		}
	}
	w.last = at
}

// Problems are what the run failed by: of each violated property the first violation, in the order in which they came to
// be, then what was expected and was not so.
func (r *Result) Problems() []Problem {
	var list []Problem
	for i := range r.Verdicts {
		if v := &r.Verdicts[i]; v.Status == property.Violated {
			list = append(list, r.Violation(v, 0))
		}
	}
	slices.SortStableFunc(list, func(a, b Problem) int { return cmp.Compare(a.at, b.at) })
	return append(list, lists.Map(r.Failures, Failure.Problem)...)
}

// Ranked returns every failure of a finished run in the order in which `mirrorsim run` prints them. The first is the run's lead.
// A wrong step of the KIP leads, because the rest may follow from it. Other properties are ordered by their worst harm and then by
// detection, and the violations of one property by harm. Unmet expectations come last, with those of no-loss first.
func (r *Result) Ranked() []Problem {
	violated := slices.DeleteFunc(slices.Clone(r.Verdicts), func(v property.Verdict) bool { return v.Status != property.Violated })
	detected := func(v property.Verdict) uint64 { return cmp.Or(r.detected[v.Property], math.MaxUint64) }
	isStep := func(v property.Verdict) uint8 { return id.Bit(v.Property == property.KIPStep.String()) }
	slices.SortStableFunc(violated, func(a, b property.Verdict) int {
		return cmp.Or(cmp.Compare(isStep(b), isStep(a)), cmp.Compare(Worst(b).Harm, Worst(a).Harm), cmp.Compare(detected(a), detected(b)))
	})
	var list []Problem
	for _, v := range violated {
		first := len(list)
		for i := range v.Violations {
			list = append(list, r.Violation(&v, i))
		}
		slices.SortStableFunc(list[first:], func(a, b Problem) int { return cmp.Compare(b.Harm, a.Harm) })
	}
	return append(list, lists.Map(LossFirst(r.Failures), Failure.Problem)...)
}

// detections returns the events at which the suite noticed the violated properties of r.
func detections(suite *checkers.Suite, r *Result) map[string]uint64 {
	at := map[string]uint64{}
	for _, name := range r.ViolatedProperties() {
		at[name] = suite.DetectedAt(name)
	}
	return at
}

// Violation assigns the i-th violation of v to its group, which depends on neither names nor the wording of the violation.
func (r *Result) Violation(v *property.Verdict, i int) Problem {
	x := &v.Violations[i]
	p := Problem{Property: v.Property, Sentence: x.Sentence, Harm: x.Harm, at: max(x.Events[0], x.Events[1])}
	p.Identity = identityOf(v, i)
	if p.at == 0 {
		p.at = r.Events // something is missing: that is known at the end
	}
	p.Trail = r.trail(x.Site, p.at)
	cause := x.Site.Check
	if v.Property == property.Assertion.String() {
		cause = r.Assertion // a constant that identifies the assertion
	}
	p.Group = GroupOf(v.Property, cause, nil)
	return p
}

// Find is the problem of that property and group, if the run failed by it. A property that is violated often is looked at
// from its first violation to the last that was kept.
func (r *Result) Find(name, group string) (Problem, bool) {
	for i := range r.Verdicts {
		v := &r.Verdicts[i]
		if v.Property != name || v.Status != property.Violated {
			continue
		}
		for k := range v.Violations {
			if p := r.Violation(v, k); p.Group == group {
				return p, true
			}
		}
	}
	for _, f := range r.Failures {
		if p := f.Problem(); p.Property == name && p.Group == group {
			return p, true
		}
	}
	return Problem{}, false
}

// trail returns the last failpoints that the site's partition passed before event at, or that any partition passed if the site
// names none. A repeated failpoint is listed once.
func (r *Result) trail(site property.Site, at uint64) []string {
	var trail []string
	for i := len(r.points) - 1; i >= 0 && len(trail) < trailLength; i-- {
		x := &r.points[i]
		if x.index > at || !r.concerns(x, site) {
			continue
		}
		trail = lists.AppendNew(trail, r.role(x))
	}
	slices.Reverse(trail)
	return trail
}

// concerns reports whether a failpoint may belong to the site's partition.
func (r *Result) concerns(x *pointReached, site property.Site) bool {
	return site.Partition.Topic == 0 ||
		r.cluster[x.node] == site.Cluster && (x.partition.Topic == 0 || x.partition == site.Partition)
}

// role is a point with its node named by role: "B leader stop.epoch-bumped".
func (r *Result) role(x *pointReached) string {
	role := "broker"
	if x.leads {
		role = "leader"
	}
	return r.Names.Cluster(r.cluster[x.node]) + " " + role + " " + x.point.String()
}

// GroupOf is the short name of a group. text distinguishes the causes within a property.
func GroupOf(property, text string, trail []string) string {
	h := fnv.New32a()
	fmt.Fprintf(h, "%s\n%s\n%s", property, text, strings.Join(trail, "\n"))
	sum := h.Sum32()
	return fmt.Sprintf("%04x", uint16(sum>>16)^uint16(sum))
}

var number = regexp.MustCompile(`[0-9]+`)

// ViolatedProperties are the ids of the properties that the run violates.
func (r *Result) ViolatedProperties() (list []string) {
	for i := range r.Verdicts {
		if v := &r.Verdicts[i]; v.Status == property.Violated {
			list = append(list, v.Property)
		}
	}
	return list
}
