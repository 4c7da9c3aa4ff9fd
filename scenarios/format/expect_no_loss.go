package format

import (
	"errors"
	"fmt"
	"strings"
)

// NoLoss expects that every partition keeps the promise of [mirrorsim/checkers/ledger.LossReport.Lossless]. A run checks it where it
// stands, and again when the run ends.
//
//	expect no-loss
//	expect no-loss A/orders
type NoLoss struct {
	// TP limits it to a topic or a partition, whichever cluster lost the data. The zero value means every topic.
	TP TP
}

// lossView is the optional part of a View that NoLoss needs.
type lossView interface {
	// Losses describes each loss that the expectation covers.
	Losses(NoLoss) []string
}

// namedLosses is how many losses a failure describes.
const namedLosses = 5

func parseNoLoss(l *line) Expectation {
	var e NoLoss
	if l.more() && l.peek() != "on-schedule" && l.peek() != "except" {
		e.TP = l.tp()
	}
	if Internal(e.TP.Topic) {
		l.fail(e.TP.Topic, "an internal topic has no records of clients", l.p.s.topicsAt(e.TP.Cluster)...)
	}
	if l.skip("except") {
		return NoLossExcept{e, l.allowances(e.TP)}
	}
	return e
}

// AppendText appends the expectation.
func (e NoLoss) AppendText(dst []byte) []byte {
	if e.TP == (TP{}) {
		return append(dst, "no-loss"...)
	}
	return e.TP.AppendText(append(dst, "no-loss "...))
}

// Check names what is lost.
func (e NoLoss) Check(v View) error {
	view, ok := v.(lossView)
	if !ok {
		return errNoLossView
	}
	return lossError(view.Losses(e))
}

var errNoLossView = errors.New("this view does not show losses")

// lossError is nil if there are no losses.
func lossError(losses []string) error {
	if len(losses) == 0 {
		return nil
	}
	return errors.New(joinLosses(losses))
}

// joinLosses lists the first few losses.
func joinLosses(losses []string) string {
	if more := len(losses) - namedLosses; more > 0 {
		losses = append(losses[:namedLosses], fmt.Sprint("and ", more, " more"))
	}
	return strings.Join(losses, "; ")
}
