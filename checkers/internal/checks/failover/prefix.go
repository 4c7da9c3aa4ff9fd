package failover

import (
	"bytes"
	"cmp"
	"fmt"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// mirrorPrefix checks that a mirror is a copy of what its source has committed: every batch was committed at the same offset on the
// source, and no batch that the source had between two of them is missing. A batch is checked when it is mirrored. One that the
// leader already had is checked once it is below the high watermark and the source has accepted a fetch. One batch in a hundred is
// compared byte for byte, and the others by offsets, leader epoch, producer and CRC.
type mirrorPrefix struct {
	era, sourceIncarnation int32   // at the last accepted fetch; era is 0 before the first
	leader                 id.Node // that sent it
	checked                int64   // its log is checked below this offset
	floor                  int64   // the source had deleted its records below this offset, so they could not be compared
}

func (x *mirrorPrefix) observe(f fact, r *checks.Reporter) {
	switch f := f.(type) {
	case *truncated:
		if f.Node == x.leader {
			x.checked = min(x.checked, f.To)
		}
	case *accepted:
		log, source := f.Part.Replicas[f.Node], f.on(f.Ledger.Cluster(f.Broker))
		if !f.Leads || !f.Mirrored || f.Stop.Active {
			return
		}
		if x.era != f.Era || x.leader != f.Node || x.sourceIncarnation != source.Incarnation() {
			*x = mirrorPrefix{era: f.Era, sourceIncarnation: source.Incarnation(), leader: f.Node}
			if s := f.Part.Replicas[f.Broker]; s != nil && f.Offset > s.Start {
				x.floor = s.Start
			}
		}
		for i := log.Position(x.checked); i < len(log.Log) && log.Log[i].Batch.Last < log.HighWatermark && x.check(&f.Head, source, i, r); i++ {
		}
		x.checked = max(x.checked, log.HighWatermark)
	case *batchAppended:
		if !f.FromSource || x.era != f.Era {
			return
		}
		if source, ok := f.Source(); ok && source.Incarnation() == x.sourceIncarnation {
			x.check(&f.Head, source, len(f.Part.Replicas[f.Node].Log)-1, r)
		}
	}
}

// check reports whether the i-th batch of the leader's log is in order.
func (x *mirrorPrefix) check(f *Head, source at, i int, r *checks.Reporter) bool {
	l, log := f.Ledger, f.Part.Replicas[f.Node]
	entry, after := log.Log[i], pastCompacted(f.Part, log.Start)
	if i > 0 {
		after = log.Log[i-1].Batch.Last + 1
	}
	r.Exercised(property.MirrorPrefix)
	b := entry.Batch
	original, contiguous := l.Histories.Original(f.Part, source.Cluster, b, after)
	subject := f.subject(symptom.DifferentRecords).On(f.Node).ComparedWith(source.Cluster).Batch(b)
	has, problem := "", ""
	switch {
	case entry.Now == nil, original == nil && (b.Last < x.floor || l.Histories.IsForgotten(f.Part, source.Cluster, b.Base)):
	case original == nil:
		problem = fmt.Sprintf("that batch was never committed at offset %d of the source %s", b.Base, source)
	case !contiguous && after < b.Base:
		subject = f.subject(symptom.MissingRecord).On(f.Node).ComparedWith(source.Cluster).At(after)
		has, problem = fmt.Sprintf("has a gap at offsets %d to %d", after, b.Base-1), fmt.Sprintf("the source %s had records there", source)
	case compared(f.Cluster, f.Part.ID, b.Base) && !sameBytes(original, entry.Now):
		problem = fmt.Sprintf("the batch at that offset of the source %s has different bytes", source)
	}
	if problem != "" {
		r.Violated(property.MirrorPrefix,
			f.violation(subject, entry.Index, subject.Replica()+" "+cmp.Or(has, "has "+spell.Contents(b)), problem))
	}
	return problem == ""
}

// pastCompacted returns start, or the end of the batch that it lies in if a cleaner has removed that batch.
func pastCompacted(pt *ledger.Part, start int64) int64 {
	for _, s := range pt.Replicas {
		if s == nil || !s.Compacted {
			continue
		}
		if i := s.Position(start); i < len(s.Log) && s.Log[i].Now == nil && s.Log[i].Batch.Base < start {
			return s.Log[i].Batch.Last + 1
		}
	}
	return start
}

// compared selects the batches that are compared byte for byte.
func compared(c id.Cluster, p id.Partition, offset int64) bool {
	return event.Mix(event.Mix(uint64(c), uint64(p.Word())), uint64(offset))%100 == 0
}

// sameBytes encodes both batches in Kafka's format, after any rewriting that the protocol allows. Compacted ones may differ.
func sameBytes(original, mirrored *record.Batch) bool {
	return original.Compacted() || mirrored.Compacted() || bytes.Equal(ledger.Like(original, mirrored).AppendV2(nil), mirrored.AppendV2(nil))
}

func (x *mirrorPrefix) appendState(dst []byte) []byte {
	return checks.AppendInts(dst, int64(x.era), int64(x.sourceIncarnation), int64(x.leader), x.checked, x.floor)
}
