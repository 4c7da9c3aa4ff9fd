package record

// Union returns the batch with every record that b or c has. Both must be what compaction has left of one batch. It returns b itself if
// c adds nothing.
func (b *Batch) Union(c *Batch) *Batch {
	if !b.Compacted() || b.Raw != nil || c.Raw != nil {
		return b
	}
	if !c.Compacted() {
		return c
	}
	u := *b
	u.Records, u.States, u.Transactions, u.Groups, u.Deltas = nil, nil, nil, nil, []int32{}
	for i, k := 0, 0; i < b.Size() || k < c.Size(); {
		switch {
		case k == c.Size() || i < b.Size() && b.delta(i) < c.delta(k):
			u.take(b, i)
			i++
		case i < b.Size() && b.delta(i) == c.delta(k):
			k++
		default:
			u.take(c, k)
			k++
		}
	}
	if u.Size() == b.Size() {
		return b
	}
	if int64(u.Size()) == u.Count() {
		u.Deltas = nil
	}
	return u.Sealed()
}

// take appends the i-th record of from, at its offset.
func (b *Batch) take(from *Batch, i int) {
	b.Deltas = append(b.Deltas, from.delta(i))
	switch {
	case from.States != nil:
		b.States = append(b.States, from.States[i])
	case from.Transactions != nil:
		b.Transactions = append(b.Transactions, from.Transactions[i])
	case from.Groups != nil:
		b.Groups = append(b.Groups, from.Groups[i])
	default:
		b.Records = append(b.Records, from.Records[i])
	}
}
