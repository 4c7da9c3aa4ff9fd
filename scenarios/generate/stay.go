package generate

import (
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// A run with a long stay costs about as much as 16 others, so only one in longStayOdds has one.
const longStayOdds = 320

const day = 24 * 60 * id.Minute

// stays outlast Kafka's default delete.retention.ms, and then retention.ms and offsets.retention.minutes too.
var stays = [...]id.Duration{2 * day, 8 * day, 8 * day}

// maybeStayLong may put days between two steps of a finished scenario, in whatever state the first one leaves the clusters.
func (g *generator) maybeStayLong() {
	if g.ask(staysOf, longStayOdds) != 1 {
		return
	}
	var timed []*format.When
	for i := range g.s.Steps {
		if when := &g.s.Steps[i].When; when.Kind == format.At {
			timed = append(timed, when)
		}
	}
	if len(timed) < 2 {
		return
	}
	stay := stays[g.ask(staysOf, len(stays))]
	for _, when := range timed[1+g.ask(staysOf, len(timed)-1):] {
		when.Time += stay
	}
	if g.chance(staysOf, 50) { // only a compacted topic expires tombstones and markers
		compact := &format.Config{Topics: []string{"t"}, On: "A", Key: record.CleanupPolicy.String(), Value: "compact,delete"}
		g.s.Steps = append([]format.Step{{Do: compact}}, g.s.Steps...)
	}
}
