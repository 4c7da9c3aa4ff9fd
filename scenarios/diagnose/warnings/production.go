package warnings

import (
	"fmt"
	"slices"

	"mirrorsim/scenarios/format"
)

// checkNamedProduction warns of a production step whose cluster ends in production as a read-only copy. The step sends no request, so
// it cannot stand in for a failover. It returns the topics that it has warned of.
func (r *Review) checkNamedProduction() (readOnly []string) {
	const remedy = "if production is to move there, follow the last write to the source with `until same-log`, a `stop` of the topic, " +
		"and `until writable`; " + costOfAStop
	names := r.Layout().Names
	for _, pt := range r.Ledger().Parts {
		c := pt.Loss.Authority
		if int(c) >= len(pt.In) || !pt.In[c].Mirrored {
			continue
		}
		topic := r.Layout().TopicName(pt.ID.Topic)
		for _, due := range slices.Backward(r.Begun()) {
			named, ok := due.Step.Do.(*format.Production)
			if !ok || !slices.Contains(named.Topics, topic) {
				continue
			}
			if named.On == names.Cluster(c) && !r.acceptance.has(finalOutage{topic, c}) {
				problem := fmt.Sprintf("sends no request, and %s/%s is still a read-only copy when the run ends", named.On, topic)
				r.harm(EndsUnwritable, due.Step.Line, due.Step.String(), problem, remedy)
				readOnly = append(readOnly, topic)
			}
			break
		}
	}
	return readOnly
}
