// Package intent checks that a mirror starts, pauses and stops as the operator asks.
//
// Its properties are read-only, intent-obeyed, one-writable-side, no-loop, no-hot-loop and failover-available. [Checkers] lists its
// checkers. Start with noloop.go.
package intent
