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
//
// # Failures that count against a leader
//
// docs/implementing.md says when a violated property is attributed to the design instead of the leader. These cases have their own
// rules:
//
//   - A broken leader contract, a failed assertion and a custom invariant always count.
//   - A false expectation or an unfinished step always counts in a user's scenario. In a built-in case, it does not count if the kip
//     leader has it too.
//   - If the leader broke no rule, two more kinds of line do not count: those marked "on-schedule calm", and those of a run in which the
//     leader handled a failure in its own way or bumped the epoch without EPOCH_FENCING. "mirrorsim scenarios verify" lists them under
//     each case.
//   - An option that can add flaws, such as open-transactions=leave, excuses nothing. A violation then counts unless the kip leader has
//     it without that option. docs/rules.md marks these options.
package kiptext
