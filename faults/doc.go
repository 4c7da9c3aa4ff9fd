// Package faults defines the faults that a simulated run can suffer, such as broker crashes, power losses, pauses, network partitions,
// lost or delayed messages and full disks.
//
// A test needs only a [Level], which says how many faults of which kinds a run gets:
//
//	mirrortest.Sweep(t, faults.Light)
//
// [None] has no faults, and [Light] has a few. [Swarm] covers the whole fault model, within which the properties must hold.
// [Beyond] exceeds it, so some properties are excused. docs/properties.md defines the fault model.
//
// The rest of the package serves the scenario runner. A [Fault] has a [Kind] and a [Target], such as "leader B/orders-0", which the
// runner resolves to nodes when the fault starts. [Parse] reads the fault line of a scenario, [Draw] picks the faults of a generated
// run within a [Budget], and an [Arm] is a strategy for placing them.
package faults

// To add a fault:
//
//  1. Append the kind in faults/kind.go, and implement its start and end in faults/apply.go.
//  2. If the world needs a new mechanism, add it to sim and report it as an event.
//  3. Give it a budget in faults/level.go, and let generated runs draw it in faults/adversary.go. Also add it to shares in
//     faults/portfolio.go, from which the levels with a portfolio, such as Swarm, draw their faults.
//  4. Have the liveness phase (scenarios/runner/internal/live) heal it.
//  5. Describe its effect, and the event that ends it, in scenarios/internal/strike/inforce.go. Otherwise a report leaves it out
//     of the faults in force.
//  6. If Kafka survives a broker that keeps the fault, make it a lasting fault too: add it to faults, and to faultsOn
//     in scenarios/runner/internal/live. checkers/liveness/lasting.go decides what the liveness phase may then demand.
