package timeline

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
)

// LagLimit is the longest time by which a running mirror can be behind.
const LagLimit = 30 * id.Minute

// Loss is a record that a standby lacked when it was promoted.
type Loss struct {
	Standby id.Cluster
	Source  id.Cluster // from which the standby took over
	Writer  id.Cluster // that took the write; it is further up a chain if it is not Source

	Written id.Duration
	// Committed is when the COMMIT marker was written, if the standby lacked only that. Otherwise it is 0.
	Committed id.Duration
}

// LagKind says whether a loss is lag, or else why not.
type LagKind uint8

// The kinds of verdict.
const (
	InLimit    LagKind = iota // the lag of a running mirror
	Stale                     // the standby was behind by more than LagLimit
	Halted                    // the record waited behind a paused or stopped mirror
	Unmirrored                // no mirror led to the standby
)

// LagVerdict is the judgement of one loss. Its zero value says that the loss is lag.
type LagVerdict struct {
	Kind     LagKind
	Promoted id.Duration  // the time of the promotion
	Route    []id.Cluster // if Stale: the standby, and the clusters up its chain of mirrors
	CaughtUp id.Duration  // if Stale: when the standby last caught up, or 0 if it never did
	Halt     Halt         // if Halted

	OtherSource bool // if Unmirrored: the standby was the mirror of another cluster
}

// Halt is a request that paused or stopped a mirror.
type Halt struct {
	Cluster id.Cluster  // the mirror's destination
	At      id.Duration // negative if the initial state has the mirror so
}

// Judge returns the verdict on a loss in the report of a finished run. If no promotion has lost the record, that is the zero value.
func (t *Lag) Judge(r *ledger.LossReport, x Loss) LagVerdict {
	p := t.promotionThatLost(r, x)
	if p == nil {
		return LagVerdict{}
	}
	written := x.Written
	if x.Committed <= p.at {
		written = max(written, x.Committed)
	}
	verdict := LagVerdict{Kind: Unmirrored, OtherSource: len(p.gaps) > 0}
	for _, g := range p.gaps {
		if g.origin != x.Source && g.origin != x.Writer {
			continue
		}
		if verdict = t.judgeGap(r.Partition, g, min(written, p.at)); verdict.Kind != InLimit {
			break
		}
	}
	verdict.Promoted = p.at
	return verdict
}

// promotionThatLost returns the standby's first promotion that ended after the write and was no drill, or nil.
func (t *Lag) promotionThatLost(r *ledger.LossReport, x Loss) (found *promotion) {
	part := t.parts[r.Partition]
	if int(x.Standby) >= len(part) {
		return nil
	}
	for i := range part[x.Standby].promotions {
		switch p := &part[x.Standby].promotions[i]; {
		case p.ended < x.Written:
		case !p.ofOtherTopic && !p.wasDrill(r, x.Standby):
			return p
		case p.ofOtherTopic && found == nil:
			found = p
		}
	}
	return found
}

func (p *promotion) wasDrill(r *ledger.LossReport, standby id.Cluster) bool {
	if p.failover == noFailover {
		return false
	}
	later := r.Failovers[min(p.failover, len(r.Failovers)):]
	i := slices.IndexFunc(later, func(f ledger.Failover) bool { return f.Destination == standby })
	return i >= 0 && later[i].Undone
}

// judgeGap judges the loss of a record that was written at the given time.
func (t *Lag) judgeGap(p id.Partition, g gap, written id.Duration) LagVerdict {
	if g.halt != nil {
		return LagVerdict{Kind: Halted, Halt: *g.halt}
	}
	for _, c := range g.route {
		if x := t.intentBefore(p.Topic, c, written); x.halts() {
			return LagVerdict{Kind: Halted, Halt: Halt{c, x.at}}
		}
	}
	behind := g.behind
	if g.cutOff {
		behind = t.parts[p][g.origin].writable.between(g.caughtUp, max(written, g.cutAt))
	}
	if behind > LagLimit {
		return LagVerdict{Kind: Stale, Route: append(g.route, g.origin), CaughtUp: g.caughtUp}
	}
	return LagVerdict{}
}
