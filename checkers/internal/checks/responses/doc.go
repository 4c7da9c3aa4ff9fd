// Package responses checks what producers and consumers are told, against the logs.
//
// Its properties are ack-offset, fresh-producer, producer-reset, linearizable-log, transaction-isolation, client-epoch and exactly-once,
// and the coordinators' part of group-offset. [Checkers] lists its checkers. Start with reads.go.
package responses
