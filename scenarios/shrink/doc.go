// Package shrink minimizes a failing scenario ([Shrink]) and finds the point after which its failure is
// unavoidable ([Doom]). Shrink keeps the violation, but may end at another cause of it. explain.Minimize keeps a known cause too.
//
// # Limits of Doom
//
//   - Bisection assumes that the probability of failure only rises. A drop between measured moments is reported, but a spike is missed.
//   - If "mirrorsim explore" wrote the scenario, a fork skips the reorderings and crashes that have not happened yet, and adds no random
//     ones.
//   - The linearizability check (cross-check) and "on-schedule calm" expectations are skipped.
package shrink
