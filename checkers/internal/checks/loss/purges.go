package loss

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/record"
)

// purges holds the records that a cluster's cleaners have deleted on purpose, with no newer record of their key to replace them.
// A mirror can keep the gap long after the cluster has deleted those offsets or the topic, so a purge is never forgotten.
type purges struct {
	records []purged // only appended to, so clones share it
}

type purged struct {
	record.Record
	offset int64
}

// Add gives x, which a cleaner has removed, the status Deleted.
func (p *purges) Add(x *owedRecord) {
	if x.Status != statusDeleted || !p.Has(x) {
		p.records = append(p.records, purged{x.Record, x.Offset})
	}
	x.Status = statusDeleted
}

// Has reports whether a cleaner has deleted x, which may be another cluster's copy of the record.
func (p *purges) Has(x *owedRecord) bool {
	return slices.Contains(p.records, purged{x.Record, x.Offset})
}

func (p *purges) clone() purges { return purges{slices.Clip(p.records)} }

func (p *purges) digest() (sum uint64) {
	for _, x := range p.records {
		sum += event.Mix(event.Mix(event.Mix(0, uint64(x.offset)), x.Key), x.Value)
	}
	return sum
}
