// Package explore checks every schedule of a scenario up to a bound on perturbations and crashes.
// The entry point is [Explore].
//
// # The state space
//
// A reordering moves the oldest message of another link, or a timer, ahead of the input that is due. Messages take no time and timers
// fire at multiples of --quantum, because with real latencies two orders almost never reach the same state. States are merged by a
// 124-bit hash.
//
// # Partial-order reduction
//
// Let c be the default move in a state and e another move. The search postpones e until after c when all of these hold:
//
//  1. Both orders reach the same state, including the messages that e causes. Moves on different nodes commute; moves on
//     one node are tried both ways on a copy. Results are cached, and one in 256 is recomputed as a check.
//  2. The checkers cannot tell the orders apart, and c does not start a step, end a wait, advance time or violate anything.
//  3. e costs no more reorderings after c than before it.
//  4. No move that the remaining budget allows needs e first. With two reorderings left, everything that depends on e must
//     also commute with c. With a crash left, e must send nothing, write nothing and reach no failpoint. With a larger
//     budget, no reordering is postponed.
//
// Conditions 3 and 4 keep the reduction sound under a bound. A crash is postponed only if c does not involve that node,
// and never with --crashes above 1. Link faults, latencies and faults waiting at failpoints turn the reduction off, as
// does --all-orders.
//
// The tests compare searches with and without merging and reduction, run each postponed move in
// both orders, and check that random runs reach no state that the search missed.
package explore
