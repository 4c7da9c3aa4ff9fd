package controller

import (
	"mirrorsim/model/internal/plain"
	"mirrorsim/model/record"
)

// formatMirrorNames gives each new record of a desired state its value of mirror.name, if the revision has that config.
func (c *Controller) formatMirrorNames(records []record.Metadata) {
	for _, r := range records {
		r, ok := r.(*record.MirrorTopicRecord)
		if !ok {
			continue
		}
		if rules := c.spec.Config.MirrorNameRules(); rules.InConfig {
			r.MirrorName = new(rules.Format(c.image.Mirror(r.Mirror).Name, plain.Desired(r.Desired)))
		}
	}
}
