// Package findings embeds the scenarios in which a revision of the protocol violates a property.
// Each file names the revision, the property and the options that fix it.
// Its opening comment says what the scenario does, and then has a "Finding:" paragraph, which states the flaw, and optionally a "Note:"
// paragraph, which gives details and the limits of the evidence. FINDINGS.md and docs/findings are generated from these files.
//
//	files := findings.All()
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
// The classes design, prototype and kafka count as flaws. The classes question, interpretation, operator and fixed do not. The
// likelihood is optional: common, occasional or rare. Class and likelihood are model-labelled: a language model judged them.
package findings
