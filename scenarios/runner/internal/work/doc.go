// Package work bounds the work of a run, so that every run ends. Work is the number of inputs that the nodes handle, so a run reaches
// the bound at the same input on every machine.
//
//	meter.Resize(size)
//	meter.Renew()                   // at each step, at the end of each fault, and after idle time was skipped
//	ok := meter.Charge(now, to, in) // for every input
//
// The bound has two limits, which both grow with the nodes, the replicas and the records:
//
//   - The burst is the work beyond what simulated time and the steps pay for. Time pays several times the rate of idle polling, so
//     only a busy loop exceeds this limit.
//   - The stretch is the work since the last renewal. A slow loop that keeps the run from becoming idle exceeds this limit, however
//     long the scenario waits.
//
// A [Meter] is a value. A fork goes on with a copy, and the run that tried it is charged for its work.
package work
