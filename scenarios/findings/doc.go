// Package findings embeds the scenarios in which a revision of the protocol violates a property.
// Each file names the revision, the property and the options that fix it.
// Its opening comment says what the scenario does, and then has a "Finding:" paragraph, which states the flaw, and optionally a "Note:"
// paragraph, which gives details and the limits of the evidence. FINDINGS.md and docs/findings are generated from these files.
//
//	files := findings.All()
package findings
