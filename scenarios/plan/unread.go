package plan

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"mirrorsim/scenarios/internal/kafka/snapshot"
	"mirrorsim/scenarios/plan/internal/forecast"
)

// defaultRetentionMillis is Kafka's default for retention.ms.
const defaultRetentionMillis = 604_800_000

// limit returns a config that is a time or a size, and whether it is valid. Only sizes and local limits may be below -1.
func (t *Topic) limit(c int, name string) (n int64, valid bool) {
	n, err := snapshot.Number(t.given[c][name])
	return n, err == nil && (n >= -1 || strings.HasPrefix(name, "local.") || name == "retention.bytes")
}

// invalidLimits leaves every question open if a config that decides what is deleted has a value that no broker accepts.
func (s *study) invalidLimits() (conflicts []conflict) {
	for i := range s.Topics {
		t := &s.Topics[i]
		for c, given := range t.given {
			for _, name := range slices.Sorted(maps.Keys(given)) {
				if _, valid := t.limit(c, name); !valid && (strings.Contains(name, "retention.") || strings.Contains(name, "compaction.lag.")) {
					why := fmt.Sprintf("%s on %s is %q, which Kafka does not accept; give the number that kafka-configs prints",
						clip(name), s.Clusters[c].Name, given[name])
					conflicts = append(conflicts, conflict{t.Name, why, s.Ask})
				}
			}
		}
	}
	return conflicts
}

// patience is how long unread records are taken to stay in a log, with the config that says so.
type patience struct {
	seconds float64
	config  string
}

// patienceOn allows half of retention.ms, since the file does not say how old the records are. It does not give their sizes either.
func (s *study) patienceOn(p *part, c int) patience {
	t, on, x := p.load.topic, " on "+s.Clusters[c].Name, patience{seconds: math.Inf(1)}
	if !t.deletes[c] {
		return x
	}
	if _, given := t.given[c]["retention.ms"]; !given {
		x = patience{defaultRetentionMillis / 2000, "retention.ms" + on + " is not given, so it is taken to be 168h"}
	} else if n, valid := t.limit(c, "retention.ms"); valid && n >= 0 {
		x = patience{float64(n) / 2000, fmt.Sprint("retention.ms", on, " is ", n)}
	}
	if n, valid := t.limit(c, "retention.bytes"); valid && n >= 0 && s.growth(p).Most > 0 && x.seconds > forecast.LongIdle {
		x = patience{forecast.LongIdle, fmt.Sprint("retention.bytes", on, " is ", n)}
	}
	return x
}

// expiringRecords checks that retention deletes no record before its group reads it.
func (s *simulation) expiringRecords() (conflicts []conflict) {
	if s.seeds == 0 {
		return nil
	}
	rules := s.groupRules()
	for _, p := range s.parts {
		limits := [2]patience{s.patienceOn(p, 0), s.patienceOn(p, 1)}
		for _, o := range p.groups {
			why := ""
			for _, sample := range p.class.results.traces {
				why = cmp.Or(why, s.waitsTooLong(p, o, &rules[o.group], sample.Trace, limits))
			}
			if why != "" {
				conflicts = append(conflicts, conflict{s.Groups[o.group].Name + " of " + p.title(), why, []Question{Groups}})
			}
		}
	}
	return conflicts
}

// waitsTooLong says that records can expire unread on a cluster where a step starts the group or where it ends, or returns "".
func (s *simulation) waitsTooLong(p *part, o groupOnPart, rules *forecast.GroupRules, trace forecast.Trace, limits [2]patience) string {
	at, reading := s.lastReadOn(p, o), s.Groups[o.group].Active
	lag := float64(max(p.sides[at].end, p.sides[p.home()].end) - max(o.At[at], min(p.sides[0].start, p.sides[1].start)))
	backlog := lag > 0 && (!reading || lag > oneBatch+forecast.KeepUpSeconds*s.growth(p).Most)
	var (
		unread = [2]bool{backlog, backlog} // by cluster, as are the others
		waited [2]float64
		why    [2]string
	)
	for k, seen := range trace {
		reading = reading && !rules.Stops[k]
		if rules.Moves[k] {
			if at, reading = s.Steps[k-1].To, true; why[at] != "" {
				break
			}
		}
		for c, side := range seen.Sides {
			unread[c] = unread[c] || p.writtenOn(c, k) || side.Copying && p.writtenOn(1-c, k)
			ownRecords := !seen.Sides[at].Copying && !side.Copying && (p.writtenOn(c, k) || waited[c] > 0)
			if reading && seen.Sides[at].Up && (c == at || !ownRecords) {
				unread[c], waited[c] = backlog || p.writtenOn(0, k) || p.writtenOn(1, k), 0
				continue
			}
			if unread[c] {
				waited[c] += s.longest(k, &seen)
			}
			for by, limit := range limits { // a running mirror adopts its source's log start
				if waited[c] > limit.seconds && (by == c || side.Copying) {
					why[c] = fmt.Sprintf("records can expire on %s before it reads them: the steps leave them unread for up to %s, and %s. "+
						"Shorten that time, let the group catch up first, or raise the config",
						s.Clusters[c].Name, inMinutes(waited[c]), limit.config)
				}
			}
		}
	}
	return why[at]
}

// writtenOn reports whether a producer of p is on cluster c at the end of the forecast's step k.
func (p *part) writtenOn(c, k int) bool {
	for w, x := range p.input.Class.Writers {
		if x.Cluster[k] == c && p.input.Rates[w].Most > 0 {
			return true
		}
	}
	return false
}

// longest returns the most seconds that the forecast's step k takes. The time before and after the operator's steps does not count.
func (s *study) longest(k int, seen *forecast.Observation) float64 {
	if k == 0 || k > len(s.Steps) {
		return 0
	}
	length := s.durations[k-1]
	if step := &s.Steps[k-1]; seen.TimedOut || step.Act == actWaitForLag {
		length = max(length, step.Within)
	}
	return max(seconds(length), seen.Seconds.Most)
}
