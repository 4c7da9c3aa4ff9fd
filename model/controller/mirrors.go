package controller

import (
	"cmp"

	"mirrorsim/model/metadata"
	"mirrorsim/model/node"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// createMirror creates the resource MIRROR/<name>, if the name is legal in this revision and unused (section 2 of the
// design, CreateMirror).
func (c *Controller) createMirror(q request, req *wire.CreateMirrorRequest, out *node.Effects) {
	res := &wire.CreateMirrorResponse{Client: req.Client, Correlation: req.Correlation}
	switch {
	case !c.spec.Config.Names().LegalMirrorName(req.Mirror.Name):
		res.Code = wire.InvalidClusterMirrorName
	case c.image.Mirror(req.Mirror.Mirror) != nil:
		res.Code = wire.ClusterMirrorAlreadyExists
	case !metadata.ValidEntries(req.Mirror.Include) || !metadata.ValidEntries(req.Mirror.Exclude),
		!metadata.ValidEntries(req.Mirror.Groups) || !metadata.ValidEntries(req.Mirror.NoGroups),
		!metadata.ValidEntries(req.Mirror.ExcludeConfigs) || !metadata.ValidAclEntries(req.Mirror.Acls):
		res.Code = wire.InvalidRequest
	default:
		c.commit(q, []record.Metadata{req.Mirror}, res, out)
		return
	}
	c.commit(q, nil, res, out)
}

// deleteMirror handles DeleteMirror. Under repeat-request=numbered every other attempt of the request is refused from then on, so
// that a delayed one cannot delete a mirror which the admin was told still exists, or has created again.
func (c *Controller) deleteMirror(q request, req *wire.DeleteMirrorRequest, out *node.Effects) {
	res := &wire.DeleteMirrorResponse{Client: req.Client, Correlation: req.Correlation}
	if r := c.image.Refusal(0, req.Client, req.Number); r != nil {
		res.Code = wire.Code(r.Code)
		c.commit(q, nil, res, out)
		return
	}
	var records []record.Metadata
	records, res.Code = c.validateDeletion(req)
	if c.spec.Config.OnRepeat() == protocol.RepeatNumbered && req.Number != 0 {
		code := cmp.Or(res.Code, wire.UnknownClusterMirror)
		records = append(records, &record.RefusalRecord{Admin: req.Client, Number: req.Number, Code: uint8(code)})
	}
	c.commit(q, records, res, out)
}

// validateDeletion returns the records that delete a mirror and make its topics ordinary. Every topic must be stopped, and every
// partition STOPPED according to the broker that forwarded the request.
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
		if t.Desired != record.WantStopped || !every(req.Actual, t, is(record.Stopped)) {
			return nil, wire.ClusterMirrorNotEmpty
		}
		records = append(records, intent(t, record.WantNone))
	}
	return append(records, &record.RemoveMirrorRecord{Mirror: req.Mirror}), wire.OK
}
