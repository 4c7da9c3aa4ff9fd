package planwriter

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"mirrorsim/scenarios/internal/kafka/snapshot"
)

// unbounded is the highest rate that a plan accepts, in records a second.
const unbounded = 1e9

// rate returns a range for n records between the two samples of a cluster. One sample does not show bursts, so the range is from
// half to twice the measured rate. If the rate was limited by demand, there is no upper bound.
func rate(x *snapshot.Cluster, n int64, limitedByDemand bool) string {
	measured := float64(n) / max(x.Time.Sub(x.Earlier.Time).Seconds(), 1e-3)
	least, most := math.Floor(measured/2*100)/100, math.Ceil(measured*2*100)/100
	if limitedByDemand {
		most = unbounded
	}
	text := func(r float64) string { return strconv.FormatFloat(min(r, unbounded), 'f', -1, 64) }
	return "[" + text(least) + ", " + text(most) + "]"
}

// growth returns how far a high watermark moved between the samples, and whether both have it.
func growth(x *snapshot.Cluster, p snapshot.Partition) (n int64, known bool) {
	if x.Earlier == nil {
		return 0, false
	}
	before, first := x.Earlier.Latest[p]
	after, second := x.Latest[p]
	if !first || !second || after < before {
		return 0, false
	}
	return after - before, true
}

// committedSince returns how far a group's commit moved between the samples, or 0 if that is not known.
func (w *writer) committedSince(c int, name string, p snapshot.Partition) int64 {
	x := w.clusters[c]
	if x.Earlier == nil || x.Earlier.Groups[name] == nil || x.Groups[name] == nil {
		return 0
	}
	if before, ok := x.Earlier.Groups[name].Offsets[p]; ok {
		return max(x.Groups[name].Offsets[p].Offset-before.Offset, 0)
	}
	return 0
}

// backlogged reports whether a reader at offset has not yet reached the end that x had at the first sample. Only then does its
// progress show how fast it can read.
func backlogged(x *snapshot.Cluster, p snapshot.Partition, offset int64) bool {
	return x.Earlier != nil && offset < x.Earlier.Latest[p]
}

// throughput returns the throughput key of a mirror, or "" if it copied nothing.
func (w *writer) throughput(l link) string {
	from, to := w.clusters[l.from], w.clusters[l.to]
	var copied int64
	caughtUp := false
	for _, t := range w.topics {
		for _, p := range t.partitions {
			n, known := growth(to, p.Partition)
			if !known || t.link != l || p.State != "MIRRORING" {
				continue
			}
			behind := backlogged(from, p.Partition, to.Latest[p.Partition])
			if n == 0 && behind {
				w.unknown.add(p.String(), "MIRRORING and behind, yet nothing was copied during the sample: "+
					"it may be stuck, or its state is out of date; check it with kafka-cluster-mirrors --describe")
			}
			copied, caughtUp = copied+n, caughtUp || n > 0 && !behind
		}
	}
	if copied == 0 {
		return ""
	}
	return ", throughput: " + rate(to, copied, caughtUp)
}

// groupRate returns the rate key of a group, or "" if it did not work through a backlog.
func (w *writer) groupRate(g *group, c int) string {
	x, rates, bounded := w.clusters[c], byPartition{}, false
	for _, p := range g.partitions {
		n := w.committedSince(c, g.name, p.Partition)
		if n > 0 && backlogged(x, p.Partition, g.on[c].Offsets[p.Partition].Offset) {
			rates.add(p.Partition, rate(x, n, false))
			bounded = true
		} else {
			rates.add(p.Partition, fmt.Sprintf("[0, %.0f]", unbounded))
		}
	}
	return when(bounded, "    rate: "+rates.text()+"\n")
}

// writeProducers writes one producer for each topic and cluster whose log grew by writes.
func (w *writer) writeProducers() (producers clients) {
	sampled := true
	for _, t := range w.topics {
		sampled = sampled && w.clusters[t.home()].Earlier != nil
		for _, c := range slices.Compact([]int{t.from, t.home()}) {
			x := w.clusters[c]
			rates, written := byPartition{}, false
			for _, p := range t.partitions {
				switch n, known := growth(x, p.Partition); {
				case n > 0:
					rates.add(p.Partition, rate(x, n, false))
					written = true
				case known || p.sides[c].absent:
					rates.add(p.Partition, "0")
				case x.Earlier != nil:
					w.unknown.add(p.String(), "on the "+clusterNames[c]+", the rate of writes could not be measured: "+
						"add it to the producer's rate")
				}
			}
			if written {
				w.printf("%s", when(producers.count == 0, "producers:\n"))
				name := t.name + "@" + clusterNames[c]
				producers.add(name, t.to == mirror)
				w.printf("  %q: {cluster: %s, topics: [%q], rate: %s%s}\n", name, clusterNames[c], t.name, rates.text(),
					when(t.transactional, ", transactional: true"))
			}
		}
	}
	if !sampled {
		w.unknown.add("", "producers and their rates: add producers, or producers: {} for none")
		return producers
	}
	w.printf("%s", when(producers.count == 0, "producers: {}\n"))
	w.unknown.add("", "producers and rates come from one sample, widened to half and twice: "+
		"add producers that were idle, and check peaks and acks")
	return producers
}

// byPartition builds a YAML mapping by topic and partition from partitions in order.
type byPartition struct {
	topic   string
	entries []string
}

func (m *byPartition) add(p snapshot.Partition, value string) {
	entry := fmt.Sprintf("%d: %s", p.Index, value)
	if p.Topic != m.topic {
		if n := len(m.entries); n > 0 {
			m.entries[n-1] += "}"
		}
		m.topic, entry = p.Topic, fmt.Sprintf("%q: {%s", p.Topic, entry)
	}
	m.entries = append(m.entries, entry)
}

func (m *byPartition) text() string { return "{" + strings.Join(m.entries, ", ") + "}}" }
