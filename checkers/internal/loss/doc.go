// Package loss checks that no committed or acknowledged record is lost without a reason.
//
// Its properties are durability, loss-accounted and promotion-keeps, and the owed records of electable-complete. [Checkers] lists its
// checkers. Start with durability.go.
package loss
