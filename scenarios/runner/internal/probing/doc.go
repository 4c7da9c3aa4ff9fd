// Package probing checks `expect serving` and `expect standby` on a fork of a run.
//
// Each check has three stages, which share one deadline. It waits until every partition is ready, writes one record to each, and waits
// until each record has arrived. The last two stages run twice. The first stage keeps a reader with reset=latest
// from starting after its record.
package probing
