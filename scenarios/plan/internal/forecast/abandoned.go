package forecast

import "slices"

// abandoned returns the records that only a promoted cluster has after the last step, if its producers have returned to the old source
// without a failback. No mirror copies those records to where the topic is used.
func (c *course) abandoned(promoted int) (r Removal) {
	if !c.fenced[1-promoted] {
		return r
	}
	for _, w := range c.Class.Writers {
		if !slices.Contains(w.Cluster, promoted) {
			continue
		}
		if w.lastCluster() == promoted {
			return Removal{}
		}
		r.done = true
	}
	if r.done {
		c.removeTail(&r, promoted, c.common)
	}
	return r
}

// lastCluster returns the cluster on which the writer runs last, or Nowhere.
func (w *Writer) lastCluster() int {
	for _, cluster := range slices.Backward(w.Cluster) {
		if cluster != Nowhere {
			return cluster
		}
	}
	return Nowhere
}
