// Package checks is what every checker is built from: the [Checker] interface, the [Reporter], and the classes of check.
//
// # Writing a checker
//
// A checker is a type that implements [Checker]. The suite folds each event into the ledger, and then calls Observe if the event is of one
// of the checker's Kinds. This one checks that every leader is in its ISR:
//
//	type leaderInISR struct{ checks.Defaults }
//
//	func (leaderInISR) Properties() []property.ID { return []property.ID{property.LeaderInISR} }
//	func (leaderInISR) Kinds() []event.Kind       { return []event.Kind{event.PartitionChanged} }
//	func (c leaderInISR) Clone() checks.Checker   { return c }
//
//	func (leaderInISR) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
//		c := l.Cluster(e.Node)
//		leader, _ := l.Leader(c, e.Partition)
//		if leader == id.None {
//			return
//		}
//		class := checks.Structural(r)
//		class.Exercised(property.LeaderInISR)
//		if !l.ISR(c, e.Partition).Has(leader) {
//			subject := checks.Replica(l, symptom.UnsafeISR, l.Seek(e.Partition), leader)
//			leads := subject.Replica() + " is the leader"
//			class.Violated(property.LeaderInISR, subject.Complaint(leads+", but is not in the ISR", leads, "it is not in the ISR", 0, e))
//		}
//	}
//
// Call Exercised whenever the check could have failed: a property without such a call is reported as not exercised. Each check states
// its class, which decides whether damage outside the fault model excuses a violation: [Structural], [PerRecord], [Derived], [Stored] or
// [Limit]. Choose Structural if the check must hold whatever was lost, PerRecord if it is about one record, and Stored if it is about a
// coordinator's state. Choose Derived if it infers from an earlier event what must hold now. Any damage to its partition since that event
// excuses it, so name the latest one that is right. If the check depends on a group's offset or on a transaction, name that key with
// package depend. If it judges an earlier observation, name that event with [depend.Place.AsOf], so that later damage excuses nothing.
// [Class.Bounded] adds a time bound, which only the faults of its [Work] suspend. A violation has its property's harm,
// unless [WithHarm] states another.
//
// Make each violation from an [about.Subject], which starts with the symptom. Add the brokers, the client and the batch that it concerns:
// explain names a finding by those facts, and a report chooses its key events by them. Nothing reads the sentence.
//
// Prefer the ledger to state of your own. A checker with fields must copy them in Clone and append them in AppendState, because the
// searches fork runs and merge equal ones. [PerCluster] holds a value for each partition on each cluster.
//
// A helper belongs in this package only if two families need it.
//
// # Adding a property
//
//  1. In checkers/property, append an ID and its row of Table. The row must state the property's Harm.
//  2. Choose one of the seven families in checkers/doc.go. Implement checks.Checker there, and list it in the family's family.go and
//     doc.go. Package ledger lists the facts that a checker can read. The failover family is a single checker, so it takes no new ones.
//  3. Test it beside the checker, on a small history from package checktest. Then run "go test ./checkers/...", because the existing
//     histories are judged against the new property too.
//  4. Show that it can fail in a real run, with a scenario in checkers/options or a patch in checkers/defects. "make proof" runs both
//     kinds.
//  5. Run "make generate" to update the pages that list the properties.
package checks
