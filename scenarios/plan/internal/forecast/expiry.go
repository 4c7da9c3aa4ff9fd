package forecast

// expire adds the records of a range of offsets that both logs had, and that now lie below a log start offset.
func (r *Removal) expire(records, end float64) {
	if records > 0 {
		r.Records += records
		r.Expired += records
		r.expiredEnd = max(r.expiredEnd, end)
	}
}

// unread returns the removal without the expired records below an offset that every group has reached.
func (r Removal) unread(reached float64) Removal {
	read := r.Expired - min(max(r.expiredEnd-reached, 0), r.Expired)
	r.Records -= read
	r.Expired -= read
	return r
}

// Loss is the range of a Removal, with its worst case. It leaves out the expired records that every group has read.
type Loss struct {
	Tally
	Worst     Removal
	Unbounded bool    // in any case
	Excused   float64 // the most expired records that are left out in any case
}

// add takes one evaluation. reached is the range of the offset below which no group needs a record.
func (l *Loss) add(at point, r Removal, reached Interval) {
	if !r.done && r.Records == 0 {
		return
	}
	slow, fast := r.unread(reached.Least), r.unread(reached.Most)
	l.Unbounded = l.Unbounded || r.Unbounded
	l.Excused = max(l.Excused, r.Expired-slow.Expired)
	if l.take(at, slow.Records, slow.Records+slow.Aborted) {
		l.Worst = slow
	}
	if fast.Records < slow.Records {
		at.world = at.world.with(ReadRate)
		l.take(at, fast.Records, fast.Records+fast.Aborted)
	}
}
