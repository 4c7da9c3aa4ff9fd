// Package kiptext checks that a leader follows its rules: the text of KIP-1279 as the revisions add-remove and start-stop read it, with
// the options that the leader has declared.
//
// The text has flaws, so a leader that follows it violates properties in most random runs. Which ones depends on its timing, so a
// comparison with another leader's run cannot tell whose fault a violation is. A [Monitor] can: it watches a leader's inputs and
// commands, and accepts any timing but only the effects that the rules call for.
//
//	m := kiptext.NewMonitor("start-stop", &options)
//	if err := m.Observe(in, machine.Step(in)); err != nil { ... }
//
// Two things make that sound:
//
//   - Every command with an effect is refused unless a rule calls for it at that point (states.go, record.go, prepare.go, fetcher.go,
//     fixes.go, stop.go). Reads and waits have no effect, so a leader may add them.
//   - Whenever there is work to do, the leader must be waiting for something that leads there (progress.go).
//
// A refusal says whether its rule is from the text, from our reading of it or from a declared option (departure.go).
//
// The monitor shares the rules of package kip1279 with leader.NewKIP, and no other code. Each is the other's test.
package kiptext
