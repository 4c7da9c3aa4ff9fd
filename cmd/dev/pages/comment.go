package pages

import (
	"cmp"

	"mirrorsim/scenarios/findings"
)

func (e *entry) paragraph(label string) string { return findings.Paragraph(e.Scenario, label) }

// Outline says what the scenario does.
func (e *entry) Outline() string { return findings.Outline(e.Scenario) }

// Explanation states the flaw.
func (e *entry) Explanation() string { return e.paragraph("Finding") }

// Note has the limits of the evidence and other details, which only the finding's own page prints. It may be empty.
func (e *entry) Note() string { return e.paragraph("Note") }

// Runs links to the transcripts that show the flaw on the December build. It is empty if other evidence shows it, or none.
func (e *entry) Runs() string { return e.paragraph("Runs") }

// Trunk says which part of the cause Apache Kafka's trunk has merged. It is empty if none.
func (e *entry) Trunk() string { return e.paragraph("Trunk") }

// Workaround says how an operator can avoid the flaw without a patch. It may be nil.
func (e *entry) Workaround() *findings.Workaround { return findings.WorkaroundIn(e.Scenario) }

// WorkaroundDetails has the steps and links that only the page adds to the workaround. It may be empty.
func (e *entry) WorkaroundDetails() string { return e.paragraph("Workaround details") }

// DescribedSteps has the steps that showed the flaw on brokers, if package repro cannot script them. It may be empty.
func (e *entry) DescribedSteps() string { return e.paragraph("Steps") }

// Observed has further results on real brokers, which are not advice. It may be empty.
func (e *entry) Observed() string { return e.paragraph("Observed") }

// Rules lists every rule of the fix, each with the function of the model that applies it.
func (e *entry) Rules() string { return e.paragraph("Rules") }

// Costs lists the costs that the cost line sums up. It may be empty.
func (e *entry) Costs() string { return e.paragraph("Costs") }

// Alternative describes a fix that needs no upgrade of the other nodes. It may be empty.
func (e *entry) Alternative() string { return e.paragraph("Alternative") }

// Tested describes the runs of the fix on patched brokers. It is empty if the fix ran in the model only.
func (e *entry) Tested() string { return cmp.Or(e.paragraph("Tested"), e.paragraph("Tested in part")) }

// TestedInPart reports whether those brokers had only part of the fix.
func (e *entry) TestedInPart() bool { return e.paragraph("Tested in part") != "" }

// Related describes another bug in the same code, which the model does not have. It may be empty.
func (e *entry) Related() string { return e.paragraph("Related") }
