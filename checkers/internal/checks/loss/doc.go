// Package loss checks that no committed or acknowledged record is lost without a reason.
//
// Its properties are durability, loss-accounted and promotion-keeps, and the owed records of electable-complete. [Checkers] lists its
// checkers. Start with durability.go.
//
// # Which check covers which loss
//
//   - The loss report says which records were lost, and how. "expect no-loss" fails if there are any.
//   - loss-accounted checks that the design explains every loss.
//   - durability and electable-complete check that a cluster loses no record through its own replication.
//   - promotion-keeps checks that no cluster becomes writable without a record that it had committed.
//   - group-offset and "expect passed-over" check that no group skips records that are still there.
//   - client-records, client-transactions and cross-check check what clients see, without trusting the brokers' events.
package loss
