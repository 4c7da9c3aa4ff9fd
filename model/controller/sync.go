package controller

import (
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// syncWrite is a request that a metadata sync has sent under sync-recheck=versioned.
type syncWrite struct {
	mirror      id.Mirror
	version     record.SourceVersion
	correlation uint32
}

// asSyncWrite returns false for any other request.
func (c *Controller) asSyncWrite(body wire.Body) (w syncWrite, ok bool) {
	switch req := body.(type) {
	case *wire.CreateAclsRequest:
		w = syncWrite{req.Mirror, req.Synced, req.Correlation}
	case *wire.DeleteAclsRequest:
		w = syncWrite{req.Mirror, req.Synced, req.Correlation}
	case *wire.IncrementalAlterConfigsRequest:
		w = syncWrite{req.Mirror, req.Synced, req.Correlation}
	case *wire.CreatePartitionsRequest:
		w = syncWrite{req.Mirror, req.Synced, req.Correlation}
	case *wire.MirrorTopicsRequest:
		if req.Discovered {
			w = syncWrite{req.Mirror, req.Synced, req.Correlation}
		}
	}
	return w, w.mirror != 0 && c.spec.Config.VersionsSync()
}

// abandonedSync reports whether q is a sync's write that its broker has abandoned. A fenced broker may be unable to say so, and has
// abandoned them all.
func (c *Controller) abandonedSync(q request) bool {
	w, ok := c.asSyncWrite(q.body)
	return ok && (!c.image.Live().Has(q.from) || w.correlation <= c.abandoned[q.from])
}

// outdatedSync reports whether a sync has read older metadata than was applied already, or a source that its mirror no longer has.
func (c *Controller) outdatedSync(body wire.Body) bool {
	w, ok := c.asSyncWrite(body)
	if !ok {
		return false
	}
	m := c.image.Mirror(w.mirror)
	return m == nil || m.Source != w.version.Cluster || w.version.Before(c.image.Synced(m.Source))
}

// withSyncRecord adds the source version of a sync's request to its records, so that both are committed together.
// The version is stored even if nothing else changes: an older one could still differ from this cluster's metadata.
func (c *Controller) withSyncRecord(records []record.Metadata, body wire.Body) []record.Metadata {
	if w, ok := c.asSyncWrite(body); ok && c.image.Synced(w.version.Cluster).Before(w.version) {
		return append(records, &record.SyncRecord{Source: w.version})
	}
	return records
}

// reportSync reports the answer to a request, if that is a sync's. records are those that it has committed.
func (c *Controller) reportSync(body wire.Body, records []record.Metadata, out *node.Effects) {
	w, ok := c.asSyncWrite(body)
	if !ok {
		return
	}
	changed := slices.ContainsFunc(records, func(r record.Metadata) bool {
		_, onlyVersion := r.(*record.SyncRecord)
		return !onlyVersion
	})
	out.Report(typed.SyncAcknowledged{Mirror: w.mirror, Source: w.version.Cluster, Version: w.version.Offset, Changed: changed}.Pack())
}
