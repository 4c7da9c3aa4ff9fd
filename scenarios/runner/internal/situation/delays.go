package situation

import (
	"cmp"
	"fmt"
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/internal/result"
)

// link is one direction of the connection between two nodes.
type link struct{ from, to id.Node }

func (l link) reversed() link { return link{l.to, l.from} }

func (k *Tracker) delayOf(l link) id.Duration {
	_, delay := k.run.Sim().LinkState(l.from, l.to)
	return delay
}

// timesOut reports whether faults delay a request over a link between two clusters, and its response, until the sender has given up.
func (k *Tracker) timesOut(l link) bool {
	settings := k.run.Layout().Settings
	delay := k.delayOf(l) + k.delayOf(l.reversed())
	return delay > 0 && delay+2*settings.LatencyBetween > settings.FetchTimeout
}

// describeDelay returns a clause on the faults that make the fetches of a partition time out. Its source must be sourceTooSlow.
func (k *Tracker) describeDelay(at place, source id.Cluster) string {
	layout, pt := k.run.Layout(), k.run.Ledger().Seek(at.partition)
	var lines []string
	for _, asker := range k.askers(pt, at.cluster) {
		request := link{asker, pt.In[source].Leader}
		for _, l := range []link{request, request.reversed()} {
			if step := k.delayerOf(l); step != nil {
				lines = appendNew(lines, cmp.Or(result.Cite(step), "`"+step.String()+"`"))
			}
		}
	}
	if len(lines) == 0 {
		lines = []string{"a fault"}
	}
	return fmt.Sprintf("%s %s the link to the source, %s, beyond the fetch-timeout of %v",
		narrate.And(lines), checkers.Noun(len(lines), "delays", "delay"), layout.Names.Cluster(source), layout.Settings.FetchTimeout)
}

// delayerOf returns the latest step that gives a link the delay which it has now, or nil.
func (k *Tracker) delayerOf(l link) *format.Step {
	for _, due := range slices.Backward(k.run.Begun()) {
		a, ok := due.Step.Do.(*format.Fault)
		if !ok {
			continue
		}
		if f := a.Plan.Fault; f.Kind == faults.Delay && id.Duration(f.Amount) == k.delayOf(l) && k.mayCover(f.Target, l) {
			return due.Step
		}
	}
	return nil
}

// mayCover reports whether the target of a fault can include a link. Any node may have had a role when the fault fired.
func (k *Tracker) mayCover(target faults.Target, l link) bool {
	layout := k.run.Layout()
	names := func(end string, n id.Node) bool {
		return slices.Contains(layout.Scenario.Ends(end), layout.Names.Node(n))
	}
	switch {
	case target.Role != "":
		return true
	case target.Peer == "":
		return names(target.Node, l.from) || names(target.Node, l.to)
	}
	return names(target.Node, l.from) && names(target.Peer, l.to)
}
