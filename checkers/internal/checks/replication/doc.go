// Package replication checks Kafka's own replication: leader epochs, matching logs, and the replicas that may be elected.
//
// Its properties are epoch-order, leader-epoch, era-boundary, log-matching, convergence, follower-keeps-shared and electable-complete, and
// the described lag of client-metadata. [Checkers] lists its checkers. Start with epochorder.go.
//
// Under stop-bump=own-era, era-boundary also forbids a promoted cluster to write a client's batch in another cluster's range of epochs.
package replication
