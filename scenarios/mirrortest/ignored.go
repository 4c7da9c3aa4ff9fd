package mirrortest

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/runner"
)

// notices has the notices that were printed. A rapid property or a benchmark applies its options many times.
var notices sync.Map

// announceIgnored says, once for each top-level test, that a part of its input has no effect. Go discards the output of a fuzzing worker.
func announceIgnored(t TB, what string) {
	test, _, _ := strings.Cut(t.Name(), "/")
	notice := fmt.Sprintf("mirrortest: %s ignores %s", test, what)
	if _, repeated := notices.LoadOrStore(notice, true); !repeated {
		fmt.Fprintln(announcements, notice)
	}
}

// announceLostLines names the protocol and set lines of a StartFrom file that the target's protocol does not follow.
// It is silent if the test itself has overridden all of them.
func (z *fuzzer) announceLostLines(t TB, path string, s *format.Scenario) {
	revision := cmp.Or(s.Revision, z.design.Revision)
	lost := z.lostSetLines(s)
	if revision != z.design.Revision && (z.revision == "" || len(lost) > 0) {
		lost = slices.Insert(lost, 0, "`protocol "+revision+"`")
	}
	if len(lost) > 0 {
		announceIgnored(t, fmt.Sprintf("%s in %s, and runs it under %s.\n  %s",
			narrate.And(lost), path, protocolOption(z.design.Revision, z.sets), z.adviseProtocol(revision, s.Sets)))
	}
}

// lostSetLines quotes the set lines of s that would change the target's protocol, except those that the test overrides by name.
func (z *fuzzer) lostSetLines(s *format.Scenario) (lines []string) {
	overrides := z.design.Report().Set
	for _, set := range s.Sets {
		_, overridden := overrides[runner.DecisionName(set.Key)]
		followed := z.design.Config
		if err := followed.Set(set.Key, set.Token); !overridden && (err != nil || followed != z.design.Config) {
			lines = append(lines, "`set "+set.Key+"="+set.Token+"`")
		}
	}
	return lines
}

// adviseProtocol names the option that matches a file. It advises that option only if the target would accept it.
func (z *fuzzer) adviseProtocol(revision string, sets []format.Set) string {
	matching := *z.config
	matching.revision, matching.sets = revision, nil
	for _, set := range sets {
		matching.sets = append(matching.sets, set.Key+"="+set.Token)
	}
	option := protocolOption(revision, matching.sets)
	_, err := runner.ChooseWithLeader(nil, revision, matching.sets, z.leader)
	if err = cmp.Or(err, matching.checkLeader()); err != nil {
		return fmt.Sprintf("%s matches the file, but this test cannot use it: %v", option, err)
	}
	return "To match the file, pass " + option + "."
}

// protocolOption returns a call of [Protocol] as Go source.
func protocolOption(revision string, sets []string) string {
	arguments := []string{strconv.Quote(revision)}
	for _, set := range sets {
		arguments = append(arguments, strconv.Quote(set))
	}
	return "Protocol(" + strings.Join(arguments, ", ") + ")"
}
