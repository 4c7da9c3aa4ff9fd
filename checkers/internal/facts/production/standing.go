package production

// This file keeps where each record stood whenever a cluster took over production, and names the failover that lost it.
//
// A standing is noted when the cluster takes over, drills included, because retention and compaction change the logs afterwards. Only
// later steps tell which failovers were on the way to production, so the caller passes those when it asks:
//
// A record is lost at the first failover on the way at which it was not held, unless a later one held it again.

// Standing is where a record stood when a cluster took over.
type Standing uint8

// The standings. In the first two, the cluster could serve whatever a consumer needs of the record.
const (
	Held          Standing = iota
	Gone                   // compacted away without harm
	BelowStart             // the copy began above it
	DeletedByCopy          // the cluster had removed it by its own retention or cleaner, or on request
	NotCopied
	Outdated // not copied, and the cluster had an older value of its key
	Late     // written elsewhere after the cluster had stopped copying
)

// Missed reports whether the cluster took over without the record.
func (s Standing) Missed() bool { return s > Gone }

// Unreached reports whether the copy had not got as far as the record. It then lacks any newer record of its key too.
func (s Standing) Unreached() bool { return s >= NotCopied }

// Sight is what is known of a record as a cluster takes over.
type Sight struct {
	Held       bool // the cluster's log has it
	BelowStart bool // its offset is below the start of that log
	Late       bool // it was written elsewhere after the cluster had stopped copying
	// Redundant says that a cleaner has removed it from that log, and a consumer of the log ends up with the right value of its key.
	Redundant bool
	// OlderValue says that a cleaner has removed it somewhere, and a consumer of that log ends up with an older value of its key.
	OlderValue bool
	Deleted    bool // the cluster has deleted it on purpose
}

// Standing classifies s.
func (s Sight) Standing() Standing {
	switch {
	case s.Held:
		return Held
	case s.Late:
		return Late
	case s.Redundant:
		return Gone
	case s.Deleted:
		return DeletedByCopy
	case s.BelowStart:
		return BelowStart
	case s.OlderValue:
		return Outdated
	}
	return NotCopied
}
