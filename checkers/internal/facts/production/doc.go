// Package production decides which cluster is in production for a partition at each moment. It is the only definition of that.
//
// The operator's steps imply it:
//
//   - At first, production is on the source of the first mirror.
//   - A promotion moves production to the promoted cluster.
//   - A promotion turns out to be a drill if that cluster becomes a mirror again, or deletes the topic, while it is in production and
//     another cluster can take production back. A drill is erased: production never moved.
//   - A promotion that does not descend from the cluster in production, as in a fan-out, leaves several candidates. The question is
//     settled when all but one turn out to be drills, or when the cluster that they replaced starts to mirror one of them.
//   - The operator can name the cluster. No promotion then moves production, except that of one of its mirrors, and deleting the
//     topic there ends no drill.
//
// Steps count in the order in which the operator took them, even if a promotion finishes after a later step. A stop of a stopped topic
// is a promotion too.
//
// Because a drill is recognized only when it ends, a later step can change the answer for an earlier moment. Callers therefore keep
// each [Act], and ask about it when they need the answer:
//
//	var t production.Timeline
//	t.Begin(a)
//	t.Promote(b, a, 1)
//	deletion := production.Act{Cluster: a, At: 1}
//	t.ByProduction(b, deletion) // false: a is an old source
//	t.Follow(b, a, 2)
//	t.ByProduction(a, deletion) // true: the promotion was a drill
package production
