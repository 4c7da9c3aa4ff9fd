package controller

import (
	"cmp"

	"mirrorsim/model/id"
	"mirrorsim/model/metadata"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// createMirror handles CreateMirror. Under repeat-request=all-numbered every other attempt of the request is refused from then on,
// so that a delayed one cannot create a mirror which the admin has deleted since.
func (c *Controller) createMirror(q request, req *wire.CreateMirrorRequest, out *node.Effects) {
	res := &wire.CreateMirrorResponse{Client: req.Client, Correlation: req.Correlation}
	if code, repeated := c.earlierResult(req.Client, req.Number); repeated {
		res.Code = code
		c.commit(q, nil, res, out)
		return
	}
	var records []record.Metadata
	if res.Code = c.validateMirror(req.Mirror); res.Code == wire.OK {
		records = append(records, req.Mirror)
	}
	if c.numbersAll(req.Number) {
		code := cmp.Or(res.Code, wire.ClusterMirrorAlreadyExists)
		records = append(records, &record.RefusalRecord{Admin: req.Client, Number: req.Number, Code: uint8(code)})
	}
	c.commit(q, records, res, out)
}

// validateMirror requires a new mirror to have valid patterns, and a name that is unused and legal in this revision.
func (c *Controller) validateMirror(m *record.MirrorRecord) wire.Code {
	switch {
	case !c.spec.Config.Names().LegalMirrorName(m.Name):
		return wire.InvalidClusterMirrorName
	case c.image.Mirror(m.Mirror) != nil:
		return wire.ClusterMirrorAlreadyExists
	case !metadata.ValidEntries(m.Include) || !metadata.ValidEntries(m.Exclude),
		!metadata.ValidEntries(m.Groups) || !metadata.ValidEntries(m.NoGroups),
		!metadata.ValidEntries(m.ExcludeConfigs) || !metadata.ValidAclEntries(m.Acls):
		return wire.InvalidRequest
	}
	return wire.OK
}

// validateFilter returns the record that replaces a filter of mirror m. The mirror must exist, and the patterns must be valid.
func (c *Controller) validateFilter(filter record.Metadata, m id.Mirror, patterns []string) ([]record.Metadata, wire.Code) {
	switch {
	case c.image.Mirror(m) == nil:
		return nil, wire.UnknownClusterMirror
	case !metadata.ValidEntries(patterns):
		return nil, wire.InvalidConfig
	}
	return []record.Metadata{filter}, wire.OK
}

// deleteMirror handles DeleteMirror. Under repeat-request=numbered every other attempt of the request is refused from then on, so
// that a delayed one cannot delete a mirror which the admin was told still exists, or has created again.
func (c *Controller) deleteMirror(q request, req *wire.DeleteMirrorRequest, out *node.Effects) {
	res := &wire.DeleteMirrorResponse{Client: req.Client, Correlation: req.Correlation}
	if code, repeated := c.earlierResult(req.Client, req.Number); repeated {
		res.Code = code
		c.commit(q, nil, res, out)
		return
	}
	var records []record.Metadata
	records, res.Code = c.validateDeletion(req)
	if c.spec.Config.NumbersRequests() && req.Number != 0 {
		code := cmp.Or(res.Code, wire.UnknownClusterMirror)
		records = append(records, &record.RefusalRecord{Admin: req.Client, Number: req.Number, Code: uint8(code)})
	}
	c.commit(q, records, res, out)
}

// validateDeletion returns the records that delete a mirror and make its topics ordinary. Every topic must be stopped, and every
// partition STOPPED according to the broker that forwarded the request. A STOPPED that it read before a restart says nothing of
// the current run.
func (c *Controller) validateDeletion(req *wire.DeleteMirrorRequest) ([]record.Metadata, wire.Code) {
	if c.image.Mirror(req.Mirror) == nil {
		return nil, wire.UnknownClusterMirror
	}
	if c.blocksDeletion(req) {
		return nil, wire.InvalidClusterMirrorState
	}
	var records []record.Metadata
	for i := range c.image.Topics {
		t := &c.image.Topics[i]
		if t.Desired == record.WantNone || t.Mirror != req.Mirror {
			continue
		}
		restarted := req.ReadAt > 0 && t.StartedAt >= req.ReadAt
		if t.Desired != record.WantStopped || restarted || !every(req.Actual, t, is(record.Stopped)) {
			return nil, wire.ClusterMirrorNotEmpty
		}
		records = append(records, intent(t, record.WantNone))
	}
	return append(records, &record.RemoveMirrorRecord{Mirror: req.Mirror}), wire.OK
}
