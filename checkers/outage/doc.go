// Package outage says which injected faults are in force, and when the others ended. It is the one record of that: every bound on time or
// on a number of syncs reads it, and so do the reports and the state views.
//
// The ledger keeps a [Set], and so does the outside view, which must not depend on the ledger. A message that the schedule drops or
// delays by chance has no event, so each bound has to leave room for those.
//
// It is outside internal only because the reports need it too.
package outage
