// Package kipsteps is an executable specification of the numbered steps of KIP-1279, and the checker of the property kip-step. It asks
// whether each step did what the text says, given what the node knew. It never asks whether the result did harm, so a flaw of the
// design does not violate it, and neither damage nor a finding excuses a violation. It shares no rule with package kip1279.
//
// Add and Remove are from the early text (revision add-remove). Stop, Pause and Resume are from the later one (start-stop).
// Read these files beside the KIP, in this order. docs/rules.md maps each step to its rule, its check and its scenario.
//
//	requests.go  what the controller validates and writes    Add 3, 4   Remove 2     Stop 3     Pause 2     Resume 2
//	states.go    the suffix, the next state and its storage  Add 5, 6, 10   Remove 3, 5   Stop 4, 6   Pause 3, 5, 6   Resume 3, 4
//	prepare.go   the LME lookup, the truncation, the wait    Add 7
//	fetch.go     the mirror fetcher                          Add 8, 9   Pause 4      Resume 5
//	stop.go      the five steps of STOPPING, and their order Remove 4   Stop 5
//	sync.go      what a pause halts besides the fetcher      Pause 5
//
// The other files route the events (checker.go), report (judge.go, steps.go) and follow what each node can know (knowledge.go).
// A call such as j.option("stop-bump", "above-log") tests the run's options, which "mirrorsim protocols --explain stop-bump" describes.
//
// # What is skipped
//
// The property is not exercised if no step was checked, and its verdict says nothing of a skipped step. There are four reasons to skip one:
//
//   - An option replaces the step. Each check names the options under which it applies. Where the texts are silent, they select
//     the reading that is checked.
//   - A custom rule or a leader under test replaces it. The controller's steps and the source's responses are still checked.
//   - The history does not show what the node knew. For example, a request may have reached a deposed controller, and a
//     compacted log does not show which transactions its leader takes for open. A step that reads an entry of __mirror_state is
//     skipped from the loss of one of that entry's values until the value has been stored again.
//   - A recorded history has no options in its header, or lacks a kind of event that the step needs.
//
// Pause 5 is also skipped until 120 s have passed since the pause, the end of the last fault, and the last change of a leader, ISR, broker
// registration or controller. Until then, an earlier sync may still have writes in flight. metadata-sync checks configs and ACLs in that
// time. Group offsets are a gap: no check rejects the write itself, and client-metadata can notice it only if a client reads the offset.
//
// The coordinator epoch in the ABORT markers of Stop 5.4 is not checked in a run. The test vectors of the rule "markers" have it.
//
// # What other checks cover
//
// That a step happens at all is a matter of liveness: reaches-desired, lag-drains and becomes-writable check it, and so do the waits of
// a scenario. metadata-sync and mirror-complete check that the sync copies everything (Add 11, Resume 6), legal-state what a read of
// the coordinator returns (Add 5), and era-boundary the epoch of new records (Remove 5). A history has neither the patterns of a stop
// (Stop 2) nor the topic id that is hashed (Add 10), and the texts name no error codes. Expectations in the catalogue check those three.
package kipsteps
