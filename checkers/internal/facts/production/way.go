package production

import (
	"mirrorsim/model/id"
)

// Failover is a move of production that was no drill.
type Failover struct {
	From, To id.Cluster
	At       Moment // when it was done
	Began    uint64 // the event from which To copied nothing more
	Declared bool   // the operator only said that To is production, so Began is not set
	OnTheWay bool   // production descends from it; that is false for the other side of a fan-out
}

// Record is what decides at which failover a record was lost.
type Record struct {
	Trail    Trail
	Written  Act
	Appended uint64                  // the event that first appended it
	Copied   func(c id.Cluster) bool // reports whether c has ever appended it
}

// IsLate reports whether r was written elsewhere after cluster to had stopped copying, at the given event.
func (r Record) IsLate(to id.Cluster, began uint64) bool {
	return r.Written.Cluster != to && r.Appended >= began
}

// precedes reports whether r was written before f began.
func (r Record) precedes(f Failover) bool {
	if f.Declared {
		return r.Written.At < f.At
	}
	return r.Appended < f.Began
}

// Outcome is a failover, and the standing of a record at it. The zero value says that the record is younger than every failover.
type Outcome struct {
	Failover
	Standing Standing
	// Owed says that the record was written to production before the failover began, which therefore had to carry it over.
	Owed bool
}

// Follow returns the failover that accounts for the absence of r where production ends. That is the first on the way at which r was
// missed and after which it was never held again, or else the last on the way. The failovers are oldest first.
func (r Record) Follow(failovers []Failover) (x Outcome) {
	stray := false
	for _, f := range failovers {
		if !r.precedes(f) {
			stray = f.To != r.Written.Cluster
		}
		if !f.OnTheWay || f.At <= r.Written.At {
			continue
		}
		if s := r.standingAt(f); !s.Missed() || !x.Standing.Missed() {
			x = Outcome{Failover: f, Standing: s, Owed: r.precedes(f) && !stray}
		}
	}
	return x
}

// standingAt also covers a partition that has missed the failover of its topic, so that nothing was noted.
func (r Record) standingAt(f Failover) Standing {
	if s, noted := r.Trail.latest(f.To, f.At); noted {
		return s
	}
	return Sight{Held: r.Copied(f.To), Late: r.Written.Cluster != f.To && !r.precedes(f)}.Standing()
}
