package forecast

// hanging is a transaction that may have been open at the measurement, and that no listed producer is known to end.
type hanging struct {
	possible bool
	bounded  bool    // a last stable offset is given
	first    float64 // the lowest offset at which it can have begun
}

// hasOpenTransaction reports whether a cluster's last stable offset shows one.
func (p *Partition) hasOpenTransaction(cluster int) bool {
	return p.LastStable[cluster] != nil && *p.LastStable[cluster] < p.High[cluster]
}

// findHanging looks at a writable log. A mirror's last stable offset also bounds that of its source. The listed transactional
// producers explain an open transaction only if it can have begun within the transaction timeout, by its size and by the
// age of the mirror's reading.
func (c *course) findHanging(cluster int) hanging {
	h := hanging{first: c.Start[cluster]}
	if cluster != c.Source {
		h.first = max(c.Common, c.Reset+1) // the stop has aborted everything before
	}
	for side, stable := range c.LastStable {
		if stable != nil && (side == cluster || !c.Stopped) {
			h.bounded, h.first = true, max(h.first, *stable)
		}
	}
	explained := 0.0
	stuck := h.bounded && h.first < min(c.Common, c.End[1-cluster]) && c.Age[1-cluster]-c.Age[cluster] > c.plan.TransactionTimeout
	if c.transactionRate(cluster, 0) > 0 && !stuck {
		explained = c.writeRate(true) * c.plan.TransactionTimeout
	}
	h.possible = c.High[cluster]-h.first > explained
	return h
}

// transactionRate returns the rate of the transactional producers that are on a cluster at any moment of a step.
func (c *course) transactionRate(cluster, step int) (sum float64) {
	for i := range c.Class.Writers {
		if w := &c.Class.Writers[i]; w.Transactional && w.writesOn(cluster, step, true) {
			sum += c.Rates[i].Most
		}
	}
	return sum
}

// stableAtSync returns the lowest last stable offset that the mirror can have if x is a sync, and otherwise 0.
func (c *course) stableAtSync(x *phase) float64 {
	if x.kind != syncing {
		return 0
	}
	open := c.abort(1 - x.cluster)
	if open.Unbounded {
		return c.start[x.cluster]
	}
	return c.high[x.cluster] - open.Aborted
}

// abort bounds the records of a source that are in open transactions on its mirror.
func (c *course) abort(source int) (r Removal) {
	stable := c.LastStable[1-source]
	if c.Stopped {
		stable = nil // it says nothing about the mirrored records any more
	}
	first, rate := c.common, 0.0
	for i := range c.Class.Writers {
		if c.Class.Writers[i].Transactional {
			rate += c.Rates[i].Most
		}
	}
	switch {
	case !c.open[source]:
	case stable != nil && !c.copied:
		return Removal{Aborted: c.records(1-source, *stable, c.common)}
	case stable != nil && (rate == 0 || c.common < c.End[source]):
		first = *stable // every transaction before it has ended on the mirror
	case rate > 0:
		first -= rate * c.plan.TransactionTimeout
	default:
		r.Unbounded = true
	}
	r.Aborted = c.records(source, max(first, c.start[source]), c.common)
	if h := c.hanging[source]; h.possible && h.bounded {
		r.Aborted += c.records(source, max(h.first, c.start[source]), min(first, c.End[source]))
	} else if h.possible {
		r.Unbounded = true
	}
	return r
}
