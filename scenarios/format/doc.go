// Package format parses, builds and prints scenarios. It does not run them; packages runner and mirrortest do.
// docs/runbook-reference.md and docs/protocol-testing.md describe the text form, the .scn file.
//
// [Parse] reads a file into a [Scenario], and reports a mistake as a [SyntaxError] with its line. [Build] applies the same checks and
// defaults to a Scenario made of Go values. [Scenario.String] prints text that parses to the same scenario.
//
// Each statement of the language has a type, whose comment shows its syntax:
//
//   - [Cluster], [Topic], [Client] and [Mirror] declare the topology.
//   - A [Step] holds an [Act], such as [Produce], [Consume], [Fault], [Wait] or [Until].
//   - An Until waits for a [Condition], such as [StateIs].
//   - An [Expect] holds an [Expectation], such as [Holds].
//
// Statements refer to each other by name, and a [TP] names a partition on a cluster.
//
// A program can add its own Condition or Expectation, which reads the running scenario through a [View].
package format

// To add a scenario step, follow reassign.go:
//
//  1. Implement format.Act with a parser, and list its keyword in step.go. If "expect error" may follow it, list it in expect_error.go.
//  2. Perform it in scenarios/runner: an admin request in request.go, anything else in act.go.
//  3. Describe it in docs/runbook-reference.md. To have it drawn at random, add it to scenarios/generate, which changes what every seed
//     means. "mirrorsim brokers" refuses the step until scenarios/brokers/internal/drive can perform it.
