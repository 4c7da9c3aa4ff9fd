package pages

import (
	"slices"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/declared"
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
	missing := slices.DeleteFunc(slices.Clone(e.Violation.Mend), func(s format.Set) bool { return text.Get(s.Key) == s.Token })
	var sets []string
	changesLeader := false
	for _, s := range missing {
		o := declared.Option{Name: s.Key, Token: s.Token}
		sets = append(sets, o.String())
		changesLeader = changesLeader || o.ChangesLeader()
	}
	flags := "`--protocol " + revision + setFlags(missing) + "`"
	switch _, refusal := runner.ChooseWithLeader(nil, revision, sets, protocol.KIPLeader()); {
	case len(missing) == 0:
		return "there is nothing to declare. `" + revision + "`, as we read it, has this fix", nil
	case refusal != nil:
		return "the fix cannot be declared. Only the built-in leader has it as an option", nil
	case changesLeader:
		return "the fix can be declared. Implement [its rules](../rules.md#options-that-a-leader-can-declare), and run with " + flags, nil
	}
	return "the fix is outside the leader. With " + flags + ", the rest of the cluster applies it", nil
}
