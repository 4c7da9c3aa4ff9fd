// Package controls embeds scenarios that hold under every revision, and that need a basic rule which no finding's scenario needs.
//
// A finding's fix can mask a defect in such a rule, so that its failures look known. A control that fails shows the defect.
//
//	files := controls.All()
package controls
