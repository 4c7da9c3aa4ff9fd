package format

import "fmt"

// writable is the condition that a partition's leader accepts client writes. After a stop this is later than STOPPED,
// which the coordinator commits before the leader learns of it:
//
//	writable B/orders-0
type writable struct{ TP TP }

// writableView is the optional part of a View that "until writable" needs.
type writableView interface {
	// Writable reports whether tp has a leader that does not treat it as read-only.
	Writable(tp TP) bool
}

// AwaitsWritable lets other packages recognize the condition, although its type is not exported.
func (writable) AwaitsWritable() {}

// AppendText appends the condition.
func (c writable) AppendText(dst []byte) []byte { return fmt.Appendf(dst, "writable %v", c.TP) }

// Met reports whether the partition is writable.
func (c writable) Met(v View) (string, bool) {
	w, ok := v.(writableView)
	if !ok {
		return "this view does not show writability", false
	}
	if w.Writable(c.TP) {
		return "", true
	}
	return fmt.Sprintf("%v has no leader that accepts writes; its mirror state is %v", c.TP, v.State(c.TP)), false
}
