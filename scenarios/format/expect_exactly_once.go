package format

import "errors"

// ExactlyOnce expects that each input of a processor has one result in each output topic, and each result has its input. Wherever the line
// stands, it is checked when the run ends, on the clusters where production ends:
//
//	expect exactly-once app
type ExactlyOnce struct {
	Client string
}

// processorView is the optional part of a View that ExactlyOnce needs.
type processorView interface {
	// NotExactlyOnce describes what is wrong with a processor's results. It returns "" if nothing is, or if the run has not ended.
	NotExactlyOnce(client string) string
}

func parseExactlyOnce(l *line) Expectation { return ExactlyOnce{l.client("process", Processor)} }

// AppendText appends the expectation.
func (e ExactlyOnce) AppendText(dst []byte) []byte { return append(dst, "exactly-once "+e.Client...) }

// Check gives the counts.
func (e ExactlyOnce) Check(v View) error {
	view, ok := v.(processorView)
	if !ok {
		return errors.New("this view does not show processors")
	}
	if wrong := view.NotExactlyOnce(e.Client); wrong != "" {
		return errors.New(wrong)
	}
	return nil
}
