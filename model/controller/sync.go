package controller

import (
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// syncWrite returns the mirror and the source version of a request that a metadata sync has sent under sync-recheck=versioned.
func (c *Controller) syncWrite(body wire.Body) (mirror id.Mirror, version record.SourceVersion, ok bool) {
	switch req := body.(type) {
	case *wire.CreateAclsRequest:
		mirror, version = req.Mirror, req.Synced
	case *wire.DeleteAclsRequest:
		mirror, version = req.Mirror, req.Synced
	case *wire.IncrementalAlterConfigsRequest:
		mirror, version = req.Mirror, req.Synced
	case *wire.CreatePartitionsRequest:
		mirror, version = req.Mirror, req.Synced
	case *wire.MirrorTopicsRequest:
		if req.Discovered {
			mirror, version = req.Mirror, req.Synced
		}
	}
	return mirror, version, mirror != 0 && c.spec.Config.VersionsSync()
}

// outdatedSync reports whether a sync has read older metadata than was applied already, or a source that its mirror no longer has.
func (c *Controller) outdatedSync(body wire.Body) bool {
	mirror, version, ok := c.syncWrite(body)
	if !ok {
		return false
	}
	m := c.image.Mirror(mirror)
	return m == nil || m.Source != version.Cluster || version.Before(c.image.Synced(m.Source))
}

// withSyncRecord adds the source version of a sync's request to its records, so that both are committed together.
// The version is stored even if nothing else changes: an older one could still differ from this cluster's metadata.
func (c *Controller) withSyncRecord(records []record.Metadata, body wire.Body) []record.Metadata {
	if _, version, ok := c.syncWrite(body); ok && c.image.Synced(version.Cluster).Before(version) {
		return append(records, &record.SyncRecord{Source: version})
	}
	return records
}

// reportSync reports the answer to a request, if that is a sync's. records are those that it has committed.
func (c *Controller) reportSync(body wire.Body, records []record.Metadata, out *node.Effects) {
	mirror, version, ok := c.syncWrite(body)
	if !ok {
		return
	}
	changed := slices.ContainsFunc(records, func(r record.Metadata) bool {
		_, onlyVersion := r.(*record.SyncRecord)
		return !onlyVersion
	})
	out.Report(typed.SyncAcknowledged{Mirror: mirror, Source: version.Cluster, Version: version.Offset, Changed: changed}.Pack())
}
