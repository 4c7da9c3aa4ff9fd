package metadata

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// keptRefusals bounds the refusals that an image remembers. Of older ones it keeps only each admin's highest request number.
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

// Forgotten returns the highest number of an admin's requests whose refusal the image has dropped, or 0.
func (m *Image) Forgotten(admin id.Node) (number uint32) {
	for _, x := range m.forgotten {
		if x.Admin == admin {
			number = x.Number
		}
	}
	return number
}

func (m *Image) applyRefusal(r *record.RefusalRecord) {
	kept := m.Refusals
	if len(kept) == keptRefusals {
		dropped := Taken{Admin: kept[0].Admin, Number: max(kept[0].Number, m.Forgotten(kept[0].Admin))}
		others := slices.DeleteFunc(slices.Clone(m.forgotten), func(x Taken) bool { return x.Admin == dropped.Admin })
		kept, m.forgotten = kept[1:], append(others, dropped)
	}
	m.Refusals = append(slices.Clip(kept), r) // clones share the array
}
