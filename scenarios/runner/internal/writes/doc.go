// Package writes follows each record from its first append to the end of a run, for `expect no-loss`.
//
// A [Tracker] sees every event twice: [Tracker.Before] the ledger takes it in, and [Tracker.After]. A record is promised once its
// producer has an acknowledgement and, in a transaction, a successful commit. [Lost] checks the promised records against the logs
// and disks. It does not depend on how the ledger classes a loss, so it finds one that the loss report misses.
package writes
