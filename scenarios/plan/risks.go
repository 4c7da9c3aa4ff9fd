package plan

import "mirrorsim/checkers"

// risks says what a violation means for an operator, and names a section of FINDINGS.md with a known cause.
var risks = map[string]struct{ consequence, finding string }{
	"position-durable": {"the next failback may truncate to the wrong offset, and recopy the whole log or keep divergent records",
		"A restart during STOPPING overwrites the LME"},
	"failover-available": {"the topic stays read-only while its source is unavailable", "Failover is refused when the source is dead"},
	"exact-cut": {"the failback keeps divergent records, or truncates shared ones and has to copy them again",
		"A restart during STOPPING overwrites the LME"},
	"clean-switch": {"even a drained switch loses records or copies them again", "A restart during STOPPING overwrites the LME"},
	"replicas-aligned": {"a replica serves discarded records if it becomes the leader",
		"A replica that misses the failback keeps divergent records"},
	"no-open-transaction": {"read_committed consumers stop advancing", "Failover can leave a transaction open forever"},
	"stop-keeps-mirrored": {"the failover deletes records that were already mirrored",
		"Failover truncates acknowledged records to the last stable offset"},
}

// riskOf says what a violation of the property puts at risk and where to read more.
func riskOf(property string) string {
	if r, ok := risks[property]; ok {
		return "At risk: " + r.consequence + `. For one known cause, see "` + r.finding + `" in FINDINGS.md.`
	}
	for _, p := range checkers.Properties() {
		if p.ID == property {
			return `At risk is the guarantee "` + p.Doc + `". See docs/properties.md.`
		}
	}
	return "See docs/properties.md."
}
