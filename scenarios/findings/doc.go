// Package findings embeds the scenarios in which a revision of the protocol violates a property.
// Each file names the revision, the property and the options that fix it.
//
//	files := findings.All()
package findings
