package format

import "strings"

// Production says that clients use these topics on the cluster from now on:
//
//	production orders users on B
//
// It sends no request. It tells the loss report where production is, if the other steps leave that open.
type Production struct {
	Topics []string
	On     string
}

func parseProduction(l *line) Act {
	a := &Production{}
	a.Topics, a.On = l.topicsOnCluster()
	return a
}

// Keyword is production.
func (*Production) Keyword() string { return "production" }

// AppendText appends the line.
func (a *Production) AppendText(dst []byte) []byte {
	return append(dst, "production "+strings.Join(a.Topics, " ")+" on "+a.On...)
}

// Simpler returns nothing, because the step has no effect on the clusters.
func (*Production) Simpler() []Act { return nil }
