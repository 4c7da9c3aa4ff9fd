package main

import (
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"mirrorsim/cmd/mirrorsim/internal/child"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// referenceLeader is the value of --leader that starts no program.
const referenceLeader = "reference"

const leaderUsage = "replace the built-in partition leader by `LEADER`: reference, or a command that speaks the protocol\n" +
	"of docs/implementing.md, started without a shell; the default revision is then hardened"

// addLeader adds --leader to a command whose RunE is set. The leader lives as long as RunE runs.
func (d *designFlags) addLeader(c *cobra.Command) {
	c.Flags().StringVar(&d.leaderName, "leader", "", leaderUsage)
	run := c.RunE
	c.RunE = func(c *cobra.Command, args []string) error {
		if d.leaderName == "" {
			return run(c, args)
		}
		if allow, _ := c.Flags().GetBool("allow-known"); allow {
			return together("allow-known", "findings are recognized by options that only the built-in leader has", "without --leader")
		}
		if d.leaderName == referenceLeader {
			d.leader = &protocol.Leader{Name: referenceLeader, New: leader.NewReference}
			return run(c, args)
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

// withChild calls run with the command of --leader as the leader, and ends its processes afterwards, also after a panic.
func (d *designFlags) withChild(diag io.Writer, run func() error) error {
	pool, err := child.Start(d.leaderName)
	if err != nil {
		return wrongValue("leader", d.leaderName, err.Error(), referenceLeader, "a command that speaks the protocol of docs/implementing.md")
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
