package plan

import (
	"cmp"
	"fmt"

	"mirrorsim/model/id"
	"mirrorsim/scenarios/plan/internal/forecast"
)

// defaultOffsetsRetention is Kafka's default for offsets.retention.minutes.
const defaultOffsetsRetention = 7 * 24 * 60 * id.Minute

func (c *Cluster) retainsOffsets() id.Duration {
	return cmp.Or(c.offsetsRetention, defaultOffsetsRetention)
}

// idleGroups holds, by group and cluster, the most seconds for which nothing has renewed a committed offset that the group needs.
type idleGroups [][2]float64

func (x idleGroups) add(p *part, f *forecast.Prediction) {
	for k, o := range p.groups {
		for c, unrenewed := range f.Groups[k].Unrenewed {
			x[o.group][c] = max(x[o.group][c], unrenewed)
		}
	}
}

// retentionAssumption is that committed offsets stay. The counts rest on it, so an offset that can expire leaves Q3 open.
func (s *simulation) retentionAssumption(idle idleGroups) assumption {
	var expiring []conflict
	long := false
	for g := range idle {
		for c, unrenewed := range idle[g] {
			long = long || unrenewed >= forecast.LongIdle
			if unrenewed > seconds(s.Clusters[c].retainsOffsets()) {
				expiring = append(expiring, conflict{s.Groups[g].Name, s.whyExpires(&s.Groups[g], c, unrenewed), []Question{Groups}})
			}
		}
	}
	idleTimeUnknown := func(p *part, g *Group) bool { return g.idle == 0 && s.hasMember(g, p) == forecast.No }
	return assumption{
		name:      "offsets-retention",
		applies:   long || expiring != nil || s.asks(Groups) && s.anyGroup(idleTimeUnknown),
		statement: "A committed offset is renewed or used before it expires, after " + s.retentions() + ".",
		override:  "offsets-retention, idle",
		check:     func() []conflict { return expiring },
	}
}

func (s *study) retentions() string {
	first, second := inMinutes(seconds(s.Clusters[0].retainsOffsets())), inMinutes(seconds(s.Clusters[1].retainsOffsets()))
	if first == second {
		return first
	}
	return fmt.Sprintf("%s on %s and %s on %s", first, s.Clusters[0].Name, second, s.Clusters[1].Name)
}

// inMinutes rounds a time up to minutes, as in 192h or 1h30m.
func inMinutes(seconds float64) string {
	minutes := roundUp(seconds / 60)
	return when(minutes >= 60, fmt.Sprint(minutes/60, "h")) + when(minutes%60 > 0, fmt.Sprint(minutes%60, "m"))
}

var resetEffects = map[string]string{"latest": "skips what it has not read", "earliest": "reads the log again",
	"none": "stops with an error"}

// withoutOffset says what the group's auto.offset.reset does.
func (g *Group) withoutOffset() string {
	return cmp.Or(resetEffects[g.Reset], "skips or rereads records")
}

func (s *study) whyExpires(g *Group, c int, unrenewed float64) string {
	return fmt.Sprintf("its committed offsets on %s can expire, and it then %s. No member or sync is sure to renew them for %s, and "+
		"offsets.retention.minutes is %s. Shorten that time, or raise the config and give it as the cluster's offsets-retention%s",
		s.Clusters[c].Name, g.withoutOffset(), inMinutes(unrenewed),
		inMinutes(seconds(s.Clusters[c].retainsOffsets())), when(g.activityUnknown, "; add active: true if the group has a member"))
}
