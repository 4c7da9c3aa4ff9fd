// Package mechanism decides whether a finding's mechanism occurred in a run.
//
// Many findings share a fix, so a fix that removes a violation does not identify the finding. Each finding therefore states its
// evidence in evidence.go: the symptom, and the events that its description claims. The evidence must be in the history
// of the violated partition, before the violation. Evidence that is too strict only makes a caller say "has the same fix as".
// Evidence that is too loose names the wrong finding, and hides a new bug from --strict, so when in doubt require more. A title may name
// the trigger in the finding's own scenario, such as a crash. The evidence requires the flaw, whatever has triggered it.
//
// Breaking an assumption of hardened excuses nothing by itself. The evidence of each known limit, in limits.go, also names the record,
// broker or group of the violation, and includes the event that makes the failure unavoidable.
//
// other_cause_test.go gives a history another cause, and checks that the evidence refuses it. Every limit needs such a case.
package mechanism
