package explain

import (
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/runner"
)

// workarounds returns a paragraph for each finding that one of the reports blames, on what an operator can do without a patch. The text
// is for people, and its wording may change. Only some findings have a workaround, and only if the revision of d is aligned.
//
// A [Finding] blames itself if its mechanism was seen. A [Verdict] blames the findings that its Advice gives as the cause, and may be
// nil. A warning blames its Finding.
func workarounds[Report Finding | *Verdict | warnings.Warning](d *runner.Design, reports ...Report) (paragraphs []string) {
	if d == nil {
		return nil
	}
	for _, report := range reports {
		for _, name := range blamedBy(report) {
			if w := findings.WorkaroundFor(name, d.Revision); w != nil {
				paragraphs = appendNew(paragraphs, w.String())
			}
		}
	}
	return paragraphs
}

func blamedBy[Report Finding | *Verdict | warnings.Warning](report Report) (findings []string) {
	switch x := any(report).(type) {
	case Finding:
		if !x.SameFix && !x.Limit {
			return []string{x.Name}
		}
	case *Verdict:
		if x != nil {
			return x.advice.Findings
		}
	case warnings.Warning:
		if x.Finding != "" {
			return []string{x.Finding}
		}
	}
	return nil
}
