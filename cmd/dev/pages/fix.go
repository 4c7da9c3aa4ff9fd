package pages

import (
	"slices"

	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/wording"
)

// fixOptions returns every option that the fix needs, starting with the finding's own.
func (e *entry) fixOptions() []format.Set { return findings.Options(e.Scenario) }

// FixedCommand adds the whole fix to Command.
func (e *entry) FixedCommand() string { return e.Command() + setFlags(e.fixOptions()) }

// Required names the options that the fix needs besides its own, or returns "". Each links to its rules, if another page has them.
func (e *entry) Required() (string, error) {
	r, err := rank()
	var names []string
	for _, option := range e.fixOptions()[1:] {
		name := code(option.Key + "=" + option.Token)
		if page := r.pageOf(option); page != "" && page != e.Name {
			name = "[" + name + "](" + page + ".md#fix)"
		}
		names = append(names, name)
	}
	return wording.And(names), err
}

// pageOf returns the first root cause whose own option this is, or "". Its page has the rules of that option.
func (r ranking) pageOf(option format.Set) string {
	all := r.Modelled()
	if i := slices.IndexFunc(all, func(e *entry) bool { return e.fixOptions()[0] == option }); i >= 0 {
		return all[i].Name
	}
	return ""
}
