package ledger

import "mirrorsim/model/id"

// Histories keeps the history of each partition on each cluster, in its [CommittedLog], and the damage that faults have done to it.
//
// A history lists each batch that a replica has appended. It says whether the batch was committed, and whether the cluster holds it, which
// means that the newest leader does. A batch is committed once a leader's high watermark passes it or a client gets an acks=all
// acknowledgement. For every committed batch that the cluster no longer holds, the history has the reason. A follower's truncation counts
// only if that follower is elected. Batches below every log start offset are forgotten.
//
// An unclean election, or the loss of unflushed writes on every electable replica, is outside the fault model. The batches that such a
// fault has changed are damage. Damage reaches another cluster only through a mirror that has run since, which Part.flows records. A
// checker states what each check depends on, and package checks decides whether damage excuses it.
type Histories struct {
	ledger *Ledger

	damaged        bool   // some History has damage
	internalDamage string // the first damage to an internal topic
}

// appendState leaves out the histories themselves, which are appended with their partitions.
func (hs *Histories) appendState(dst []byte) []byte {
	return append(dst, id.Bit(hs.damaged), id.Bit(hs.internalDamage != ""))
}
