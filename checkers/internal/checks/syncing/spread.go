package syncing

import (
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/outage"
	"mirrorsim/model/id"
)

// metadataHops is the way of a change to a broker that has just missed it: that response, the next fetch, and its response.
const metadataHops = 3

// spread follows how far the metadata of one cluster has certainly reached its running brokers. A fault that begins after a change has
// reached them takes nothing back.
type spread struct {
	known     id.Duration // the changes until this time had reached them when the latest fault began or ended
	clearFrom id.Duration // when the faults so far stop holding metadata back
	slowness  id.Duration // that those in force add to each hop
}

func newSpread() spread { return spread{clearFrom: -outage.Forever} }

// propagation is the time that a healthy cluster gets to tell its brokers of a change. It covers one lost metadata fetch.
func propagation(t *ledger.Topology) id.Duration {
	return max(t.MetadataRetry, 2*id.Second) + id.Second
}

// knownUntil returns the time until which every running broker knows the changes of the metadata.
func (s spread) knownUntil(l *ledger.Ledger) id.Duration {
	if l.Now-s.clearFrom < ledger.SyncSettles {
		return s.known
	}
	return max(l.Now-propagation(&l.Topology)-metadataHops*s.slowness, s.known, 0)
}

// observe applies a fault of a node of cluster c, or its end. A restart takes nothing back either, because a broker answers nobody until
// it has read the metadata up to its new registration.
func (s *spread) observe(l *ledger.Ledger, c id.Cluster) {
	s.known = s.knownUntil(l)
	s.clearFrom, _ = checks.Propagation(c).FaultsEnd(l)
	s.slowness = checks.Propagation(c).Slowness(l)
}
