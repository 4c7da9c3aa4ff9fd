package result

import (
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/wording"
)

// RunHarm is the harm of a whole run that violates a property. The harm of a violation says nothing about the rest of its run, so every
// report takes its words for a whole run from here.
type RunHarm struct {
	// Besides counts what the run has besides its violations, in words. It is "" if there is nothing to add.
	Besides string
	// AffectsNoUser says that every violation is a hazard, and that neither the result table nor a failed line shows more.
	AffectsNoUser bool

	worst property.Harm
}

// HarmOfRun combines the worst harm of a run's violations with its result table. failedLines has counts in words. The table is nil if
// it was not kept, and the run may then have affected users.
func HarmOfRun(worst property.Harm, t *Table, failedLines ...string) RunHarm {
	h, besides := RunHarm{worst: worst}, failedLines
	if worst == property.Hazard && t != nil {
		besides = append(t.harmCounts(), failedLines...)
		h.AffectsNoUser = len(besides) == 0 && t.Harmless()
	}
	if len(besides) > 0 {
		h.Besides = wording.And(besides)
	}
	return h
}

// String returns the harm as a verdict states it.
func (h RunHarm) String() string {
	text := h.worst.String()
	if h.worst == property.Hazard && !h.AffectsNoUser {
		text = "a hazard"
	}
	return lists.Join("; ", text, h.Besides)
}

// harmCounts counts each kind of harm that the table shows, in words.
func (t *Table) harmCounts() (counts []string) {
	var lost, skips, unwritable, wrongResults int
	for _, topic := range t.Topics {
		lost += topic.Lost
		if topic.EndsUnwritable {
			unwritable++
		}
	}
	for _, loss := range t.Losses {
		if loss.Category == skipped {
			skips += loss.Records
		}
	}
	for _, p := range t.Processors {
		wrongResults += p.NoResult + p.Several + p.NoInput
	}
	add := func(n int, singular, plural string) {
		if n > 0 {
			counts = append(counts, spell.Several(n, singular, plural))
		}
	}
	add(lost, "lost record", "lost records")
	add(skips, "skipped record", "skipped records")
	add(len(t.Transactions), "broken transaction", "broken transactions")
	add(wrongResults, "missing or extra result", "missing or extra results")
	add(unwritable, "topic left unwritable", "topics left unwritable")
	return counts
}
