package outcome

import (
	"cmp"
	"maps"
	"slices"

	"mirrorsim/scenarios/format"
)

// An epochView is how a comparison sees the leader epochs of a partition.
type epochView func(format.TP, epoch) string

func exactEpochs(_ format.TP, e epoch) string { return e.String() }
func hiddenEpochs(format.TP, epoch) string    { return "" }

// rankedEpochs sees each epoch of f as its rank among the epochs of the same partition on all clusters.
func (f Facts) rankedEpochs() epochView {
	sorted := map[format.TP][]epoch{}
	for name, value := range f {
		everywhere := name.tp
		everywhere.Cluster = ""
		list := append(sorted[everywhere], value.epochs()...)
		slices.Sort(list)
		sorted[everywhere] = slices.Compact(list)
	}
	return func(tp format.TP, e epoch) string {
		tp.Cluster = ""
		return epoch(slices.Index(sorted[tp], e)).String()
	}
}

// seen returns a fact in the form in which it is compared, or "" if it is absent.
func (f Facts) seen(name Name, view epochView) string {
	if f[name] == nil {
		return ""
	}
	return f[name].text(func(e epoch) string { return view(name.tp, e) })
}

// unequal returns the sorted names of the facts that differ between f and g, each seen through its own view.
func unequal(f, g Facts, viewOfF, viewOfG epochView) []Name {
	all := Facts{}
	maps.Copy(all, f)
	maps.Copy(all, g)
	maps.DeleteFunc(all, func(name Name, _ Value) bool { return f.seen(name, viewOfF) == g.seen(name, viewOfG) })
	return slices.SortedFunc(maps.Keys(all), func(a, b Name) int { return cmp.Compare(a.String(), b.String()) })
}

// Changed returns the sorted names of the facts that are not identical in f and g.
func (f Facts) Changed(g Facts) []Name { return unequal(f, g, exactEpochs, exactEpochs) }

// Differing is Changed with epochs compared by order.
func (f Facts) Differing(g Facts) []Name { return unequal(f, g, f.rankedEpochs(), g.rankedEpochs()) }

// Marked returns the facts to point at when f and g differ. An epoch that only one of them has shifts the ranks of all others, so
// epochs are marked only if nothing else differs.
func (f Facts) Marked(g Facts) []Name {
	if names := unequal(f, g, hiddenEpochs, hiddenEpochs); len(names) > 0 {
		return names
	}
	return f.Changed(g)
}
