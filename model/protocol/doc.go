// Package protocol holds the decision points of the design: the places where its revisions differ or its texts are
// silent. A Config is one choice for each of them, a revision is a named Config, and a mix is made by Set.
//
// What enters is the name of a revision and pairs of a decision and a token. What leaves is the answer of one method
// of Config for each decision, such as BumpTarget or StopAccepted: the rest of the model asks these methods and never
// reads a field, so whoever wants to know what a decision changes looks for the callers of one method.
//
// Read config.go first, then order.go, and then the file of the theme at hand: position.go (what a stop records),
// lookup.go (what a failback makes of it), alignment.go, epochs.go, replication.go, producers.go, coordinator.go,
// states.go, requests.go and groups.go. The named revisions are in revisions.go, and reference.go maps the options to
// the functions of package kip1279.
//
// # Adding an option
//
//  1. Append the option to its decision. A new decision also needs a field in config.go, a row in fields.go, and one method of Config,
//     the only code that reads the field. If it changes a rule, write the variant in model/kip1279 if a revision there uses it,
//     otherwise in variants.go, and select it in reference.go.
//  2. Record each revision's choice and its basis. A published revision takes only what the KIP or the prototype does. Our own
//     safeguards belong to first or hardened.
//  3. For a new decision, add a row to three test tables: readers in source_test.go, the table of choices in revisions_test.go, and
//     the answers in methods_test.go. A new option of an old decision needs its answer in the last of these.
//  4. If package mirror reads the decision, list it in leaderside.go. If it takes full effect under any leader, list it in
//     outsideLeader in leaderside_test.go instead.
//  5. If hardened's leader takes the option, implement it in model/leader/reference.go too. model/leader/doc.go lists the other copies.
//  6. If a leader under test may declare the option, list it in declared.go, and give its rule in docs/rules.md.
//     If it changes that leader, implement it in model/leader/kip.go or kip_fixes.go, and in the monitor in
//     scenarios/runner/internal/kiptext. Check first whether Config.Reference already passes it to both as a rule.
//  7. Add a scenario to scenarios/decisions that tells the option from the others.
//  8. Name the option in its section of docs/protocol.md. If hardened takes it and aligned does not, add it to docs/proposal.md.
//  9. Run make generate. Stored histories lack a new decision, so list it in scenarios/history/options.go.
//
// If the option fixes a new finding, the finding needs:
//
//   - its scenario in scenarios/findings
//   - the events that identify it, in scenarios/explain/internal/mechanism/evidence.go
//   - a row of insides in scenarios/explore/findings_test.go
//   - its anchor in cmd/dev/pages/testdata/published-anchors.txt
//   - a recording in cmd/dev/pages/repro, if its page is to have steps for Kafka's tools
package protocol
