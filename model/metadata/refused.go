package metadata

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// keptRefusals bounds the refusals that an image remembers. A duplicate that arrives after so many later ones is validated again.
const keptRefusals = 32

// Refusal returns the record of the refusal of an admin's numbered request for topic t, or nil if there is none.
func (m *Image) Refusal(t id.Topic, admin id.Node, number uint32) *record.RefusalRecord {
	for _, r := range m.Refusals {
		if r.Topic == t && r.Admin == admin && r.Number == number {
			return r
		}
	}
	return nil
}

func (m *Image) applyRefusal(r *record.RefusalRecord) {
	kept := m.Refusals[max(0, len(m.Refusals)+1-keptRefusals):]
	m.Refusals = append(slices.Clip(kept), r) // clones share the array
}
