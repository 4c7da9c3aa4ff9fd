package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"mirrorsim/cmd/mirrorsim/internal/child"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

const leaderUsage = "replace the built-in partition leader by `LEADER`: kip (the KIP as published), reference (our hardened one),\n" +
	"or a command that speaks the protocol of docs/leader-protocol.md, started without a shell;\n" +
	"the default revision is then start-stop for kip, and otherwise hardened"

// namedLeaders returns the values of --leader that start no program.
func namedLeaders() []*protocol.Leader {
	return []*protocol.Leader{protocol.KIPLeader(), {Name: "reference", New: leader.NewReference}}
}

// addLeader adds --leader to a command whose RunE is set. The leader lives as long as RunE runs.
func (d *designFlags) addLeader(c *cobra.Command) {
	c.Flags().StringVar(&d.leaderName, "leader", "", leaderUsage)
	run := c.RunE
	c.RunE = func(c *cobra.Command, args []string) error {
		if d.leaderName == "" {
			return run(c, args)
		}
		if allow, _ := c.Flags().GetBool("allow-known"); allow && !d.runsKIPText() {
			return together("allow-known", "with --leader, it accepts only the flaws of our reading of the KIP",
				"with --protocol start-stop", "with --protocol add-remove")
		}
		for _, l := range namedLeaders() {
			if l.Name == d.leaderName {
				d.leader = l
				return run(c, args)
			}
		}
		for _, flag := range []string{"resume", "shard"} {
			if c.Flags().Changed(flag) {
				return together(flag, "the leader's program may be rebuilt between the parts, and that cannot be detected",
					"separate sweeps with --seed-start and --count")
			}
		}
		return d.withChild(c.ErrOrStderr(), func() error { return run(c, args) })
	}
}

// leaderDefaultsToHardened reports whether there is a leader under test, and nothing but a scenario can choose another revision for it.
func (d *designFlags) leaderDefaultsToHardened() bool {
	return d.leader != nil && d.revision == "" && len(d.leader.Revisions) == 0
}

// runsKIPText reports whether every run with --leader will be under add-remove or start-stop.
func (d *designFlags) runsKIPText() bool {
	kip := protocol.KIPLeader()
	if d.revision == "" {
		return d.leaderName == kip.Name
	}
	return !slices.ContainsFunc(strings.Split(d.revision, ","), func(revision string) bool { return !kip.Implements(revision) })
}

// withChild calls run with the command of --leader as the leader, and ends its processes afterwards, also after a panic.
func (d *designFlags) withChild(diag io.Writer, run func() error) error {
	pool, err := child.Start(d.leaderName)
	if err != nil {
		return wrongValue("leader", d.leaderName, err.Error(), "kip", "reference",
			"a command in quotes, such as 'python3 leader.py', that speaks the protocol of docs/leader-protocol.md")
	}
	defer pool.Close()
	d.leader = new(pool.Leader())
	err = run()
	if line := pool.Leftover(); line != "" {
		fmt.Fprintf(diag, "mirrorsim: warning: the leader wrote to stdout after its last answer; log to stderr instead: %s\n", line)
	}
	return err
}

// choose returns the design of s, which is nil for generated scenarios.
func (d *designFlags) choose(s *format.Scenario) (*runner.Design, error) {
	return runner.ChooseWithLeader(s, d.revision, d.sets, d.leader)
}

// testCaseRevision is the revision for which the built-in test cases are written. They describe no flaw of it.
const testCaseRevision = "first"

// asSuiteCase returns the scenario from which to choose a design. The built-in test cases are a conformance suite, so their revision is
// only a default: --protocol and --leader replace it without overriding the file.
func (d *designFlags) asSuiteCase(name string, s *format.Scenario) *format.Scenario {
	if _, err := catalogue.Find(name); err != nil || isFile(name) || s.Revision != testCaseRevision || d.revision == "" && d.leader == nil {
		return s
	}
	open := *s
	open.Revision = ""
	return &open
}
