package inspect

import "slices"

// Equal reports whether all fields are equal. A page compares states after every step, where reflection would be too slow.
func (p Partition) Equal(q Partition) bool {
	sameMirror := p.Mirror == q.Mirror || p.Mirror != nil && q.Mirror != nil && *p.Mirror == *q.Mirror
	return p.Cluster == q.Cluster && p.Subject == q.Subject && p.Leader == q.Leader && p.LeaderEpoch == q.LeaderEpoch && sameMirror &&
		slices.Equal(p.ISR, q.ISR) && slices.Equal(p.Configs, q.Configs) && slices.Equal(p.Groups, q.Groups) &&
		slices.EqualFunc(p.Replicas, q.Replicas, func(r, s Replica) bool { return r.Equal(&s) })
}

// Equal reports whether all fields are equal, or both replicas are nil.
func (r *Replica) Equal(s *Replica) bool {
	if r == nil || s == nil {
		return r == s
	}
	return r.Broker == s.Broker && r.Role == s.Role && r.LeaderEpoch == s.LeaderEpoch && r.Believes == s.Believes &&
		r.Log == s.Log && r.Epochs == s.Epochs &&
		r.Start == s.Start && r.End == s.End && r.HighWatermark == s.HighWatermark && r.LastStable == s.LastStable &&
		slices.Equal(r.ISR, s.ISR) && slices.Equal(r.Waits, s.Waits) &&
		slices.Equal(r.Producers, s.Producers) && slices.Equal(r.Transactions, s.Transactions)
}
