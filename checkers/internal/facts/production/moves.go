package production

// MovedBetween reports whether production has moved to another cluster after one moment, and no later than another. A drill is no move.
func (t *Timeline) MovedBetween(after, until Moment) bool {
	if !t.Begun() {
		return false
	}
	for i := t.current(); i != noTerm; i = t.terms[i].previous {
		x := &t.terms[i]
		if !x.drill && after < x.from && x.from <= until && !t.descends(i, Act{x.cluster, x.from - 1}) {
			return true
		}
	}
	return false
}
