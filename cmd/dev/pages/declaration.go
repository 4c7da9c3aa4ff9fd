package pages

import (
	"slices"
	"strings"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// Declaration says whether a leader of the KIP's text can apply the finding's fix, and how it then runs.
func (e *entry) Declaration() (string, error) {
	revision := "start-stop"
	if protocol.KIPLeader().Implements(e.Violation.Revision) {
		revision = e.Violation.Revision
	}
	text, err := protocol.Revision(revision)
	if err != nil {
		return "", err
	}
	own := e.fixOptions()[0]
	missing := slices.DeleteFunc(e.fixOptions(), func(s format.Set) bool { return text.Get(s.Key) == s.Token })
	accepted, refused := declarable(revision, missing)
	flags := "`--protocol " + revision + setFlags(accepted) + "`"
	var answer string
	switch {
	case len(missing) == 0:
		return "there is nothing to declare. `" + revision + "`, as we read it, has this fix", nil
	case len(accepted) == 0 || slices.Contains(refused, own):
		return "the fix cannot be declared. Only the built-in leader has it as an option", nil
	case slices.ContainsFunc(accepted, changesLeader):
		answer = "the fix can be declared. Implement [its rules](../rules.md#options-that-a-leader-can-declare), and run with " + flags
	case slices.Contains(missing, own):
		answer = "the fix is outside the leader. With " + flags + ", the rest of the cluster applies it"
	default:
		answer = "`" + revision + "`, as we read it, has the leader's part of this fix. With " + flags + ", the cluster applies the rest"
	}
	if len(refused) > 0 {
		answer += ". That leaves out " + code(strings.TrimSpace(setFlags(refused))) + ", which only the built-in leader has"
	}
	return answer, nil
}

func changesLeader(s format.Set) bool {
	return protocol.Declared{Name: s.Key, Token: s.Token}.ChangesLeader()
}

// declarable splits options by whether a leader of the revision's text can run with each, together with those before it.
func declarable(revision string, options []format.Set) (accepted, refused []format.Set) {
	var sets []string
	for _, s := range options {
		more := append(slices.Clip(sets), s.Key+"="+s.Token)
		if _, err := runner.ChooseWithLeader(nil, revision, more, protocol.KIPLeader()); err != nil {
			refused = append(refused, s)
		} else {
			accepted, sets = append(accepted, s), more
		}
	}
	return accepted, refused
}
