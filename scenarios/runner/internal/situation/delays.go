package situation

import (
	"fmt"

	"mirrorsim/checkers"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/internal/result"
)

// slowPart is the part of a node that a fault makes slow: its inputs or its responses.
type slowPart struct {
	node      id.Node
	hindrance event.Hindrance
}

// timesOut reports whether faults delay a fetch from a broker of another cluster, until the asker has given up. A slow asker also
// notices its own timeout late, so that changes nothing.
func (k *Tracker) timesOut(asker, broker id.Node) bool {
	settings := k.run.Layout().Settings
	_, there := k.run.Sim().LinkState(asker, broker)
	_, back := k.run.Sim().LinkState(broker, asker)
	slowInputs := k.slowness[slowPart{broker, event.SlowInputs}]
	delay := there + back + slowInputs + k.slowness[slowPart{broker, event.SlowAnswers}]
	longest := delay + 2*settings.LatencyBetween
	if settings.LongPollTimeout == 0 { // fetch-timeout then covers the wait of an empty fetch, which a slow broker ends late too
		longest += settings.FetchMaxWait + slowInputs
	}
	return delay > 0 && longest > settings.FetchTimeout
}

// describeDelay returns a clause on the faults that make the fetches of a partition time out. Its source must be sourceTooSlow.
func (k *Tracker) describeDelay(at place, source id.Cluster) string {
	layout, pt := k.run.Layout(), k.run.Ledger().Seek(at.partition)
	leader := pt.In[source].Leader
	steps, delayed := k.run.FaultsSlowing(leader), "the responses of"
	if len(steps) == 0 {
		delayed = "the link to"
	}
	for _, asker := range k.askers(pt, at.cluster) {
		steps = append(steps, k.run.FaultsDelaying(asker, leader)...)
	}
	lines := citeAll(steps)
	if len(lines) == 0 {
		lines, delayed = []string{"a fault"}, "the responses of"
	}
	return fmt.Sprintf("%s %s %s the source, %s, beyond the fetch-timeout of %v", narrate.And(lines),
		checkers.Noun(len(lines), "delays", "delay"), delayed, layout.Names.Cluster(source), layout.Settings.FetchTimeout)
}

func citeAll(steps []*format.Step) (lines []string) {
	for _, step := range steps {
		line := result.Cite(step)
		if line == "" {
			line = "`" + step.String() + "`"
		}
		lines = appendNew(lines, line)
	}
	return lines
}
