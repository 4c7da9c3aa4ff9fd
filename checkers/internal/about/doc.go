// Package about builds violations from their facts. A check names its symptom and its place first, and adds what else it knows:
//
//	subject := about.Partition(names, symptom.MissingRecord, cluster, partition).On(broker).Batch(b)
//	v := subject.Complaint(subject.Replica()+" lacks a committed batch", earlier, later, since, e)
//
// No other package of the checkers may make a property.Violation, so none can lack a symptom.
package about
