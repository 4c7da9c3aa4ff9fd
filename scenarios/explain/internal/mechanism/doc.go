// Package mechanism decides whether a finding's mechanism occurred in a run.
//
// Many findings share a fix, so a fix that removes a violation does not identify the finding. Each finding therefore states its
// evidence in evidence.go: the symptom, and the events that its title and description claim. The evidence must be in the history
// of the violated partition, before the violation. Evidence that is too strict only makes a caller say "has the same fix as".
// Evidence that is too loose names the wrong finding, so when in doubt require more.
//
// The known limits of hardened have no fix, so their evidence in limits.go is all that tells them from a new bug. It names the record,
// broker or group of the violation, and includes the event that makes the failure unavoidable.
package mechanism
