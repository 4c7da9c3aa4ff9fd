// Package findings embeds the scenarios in which a revision of the protocol violates a property.
// Each file names the revision, the property and the options that fix it.
// FINDINGS.md and docs/findings are generated from these files.
//
//	files := findings.All()
//
// # The opening comment
//
// The comment first says what the scenario does. Each further paragraph is Markdown, begins with a label, and ends at the next label:
//
//   - "Finding:" states the flaw.
//   - "Note:" gives details and the limits of the evidence. It is optional.
//   - "Runs:" links to the transcripts that show the flaw on the December build, if no other evidence does. It is optional.
//   - "Trunk:" says which part of the cause Apache Kafka's trunk has merged. It is absent if none.
//   - "Workaround:" says how an operator can avoid the flaw without a patch, or that no way is known. The action and its conditions come
//     first, and then "Cost:". Check the action against the differences from real brokers in docs/fidelity.md. It is one paragraph without
//     links, because commands print it too. docs/examples/workarounds/NAME.scn meets the flaw. A variant has only a workaround of its own.
//     Every mirroring flaw that is common or occasional has this paragraph.
//   - "Workaround tested:" completes the words "This was tested", as with "in the model only". NAME-avoided.scn is the test in the model.
//     Both are absent if no way is known.
//   - "Workaround details:" has further steps and links, which the page shows and commands do not print. It is optional.
//   - "Steps:" has the steps that showed the flaw on brokers, and their result, if they need more than Kafka's tools. It is optional.
//   - "Observed:" gives further results on the July build, which are not advice. It is optional, and only for a root cause.
//   - "Options:" lists every option that the fix needs, as NAME=TOKEN with spaces between them. It begins with the mended options of the
//     wrong line that the page runs. If it has another finding's fix, it also has the options that this other fix needs. The page's
//     command and its "Cost" come from this list. Every root cause has this paragraph.
//   - "Rules:" states every rule that the options of the fix apply, as a numbered list if there are several. Each rule names the function
//     that applies it, as in `model/controller.Controller.revise`. Every root cause has this paragraph. It may link to the page of
//     another finding for the rules of a required option.
//   - "Costs:" lists the costs of the fix, if there are too many for the cost line, which then sums them up. It is optional.
//   - "Alternative:" describes a fix that needs no upgrade of the other nodes, and the cases that it leaves open. It is optional.
//   - "Tested:" says what was changed and run on Kafka or the prototype. Without it, the page says that the fix ran in the model only.
//     The label is "Tested in part:" if the patch had only part of the fix.
//   - "Related:" describes another bug in the same code, which the model does not have. It is optional.
//
// # Metadata
//
// These lines feed the generated pages, and do not affect the run:
//
//	finding class=prototype harm=consumers likelihood=occasional basis=code upstream=read
//	evidence abortOngoingTransactions
//	fix retry the marker
//	cost the failover waits for the ISR
//
// The fix line sums up the rules. The cost line has every change to the wire or to stored records, and any version gate. It also names
// each finding whose scenario, or a variant's, passes without the fix and fails with it.
//
// The classes design, prototype and kafka count as flaws, unless they have upstream=fixed. The classes question, interpretation,
// operator and fixed do not. The likelihood is optional: common, occasional or rare. Class and likelihood are model-labelled: a language
// model judged them.
//
// A finding of mirroring has upstream=reproduced, fixed or read, each of which refers to the December build, showuon/kafka d9454425e8.
// So do the names in its evidence line. The version of a fixed finding is the commit of the fix if that is known, and else that build.
//
// The directory unmodelled has the comment and metadata of each flaw that the model does not have, and the one cluster line that the
// parser needs. Only the pages read those files.
package findings
