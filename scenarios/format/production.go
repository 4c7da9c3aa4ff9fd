package format

// Production says that clients use these topics on the cluster from now on:
//
//	production orders users on B
//	production * on B
//
// It sends no request. It tells the loss report where production is, if the other steps leave that open.
type Production struct {
	Topics []string
	On     string
	All    bool // the step is written with *; [Parse] and [Build] then set Topics to those that the cluster has
}

func parseProduction(l *line) Act {
	a := &Production{}
	a.Topics, a.On = l.namesOnCluster()
	if a.All = l.namesAll(a.Topics); a.All {
		a.Topics = l.p.s.topicsWhere(func(name string) bool { return l.p.hasTopic(a.On, name) })
		a.Topics = l.someTopics(a.Topics, "by this line, cluster "+a.On+" has no topic")
	} else {
		l.checkTopicsOn(a.On, a.Topics)
	}
	return a
}

// Keyword is production.
func (*Production) Keyword() string { return "production" }

// AppendText appends the line.
func (a *Production) AppendText(dst []byte) []byte {
	return append(dst, "production "+topicList(a.Topics, a.All)+" on "+a.On...)
}

// Simpler returns nothing, because the step has no effect on the clusters.
func (*Production) Simpler() []Act { return nil }
