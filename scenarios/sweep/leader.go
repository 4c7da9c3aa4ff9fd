package sweep

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/scenarios/runner"
)

// checkLeader refuses what a sweep with another leader cannot report truthfully.
func (o *SweepOptions) checkLeader() error {
	first := o.Designs[0]
	differs := func(d *runner.Design) bool {
		return (d.Config.Leader == nil) != (first.Config.Leader == nil) || d.Report().Leader != first.Report().Leader
	}
	if slices.ContainsFunc(o.Designs, differs) {
		return errors.New("sweep: all designs must have the same leader")
	}
	return nil
}

// unnamedLeader reports whether d has a leader that no command line can name.
func unnamedLeader(d *runner.Design) bool {
	return d.Config.Leader != nil && d.Config.Leader.Name == ""
}

// hasLeader reports whether the sweep ran another leader than the built-in one.
func (r *SweepReport) hasLeader() bool {
	return r.Protocol.Leader != "" || len(r.designs) > 0 && r.designs[0].Config.Leader != nil
}

// tallyText says what a sweep with AllowKnown has accepted from a leader under test. It is "" for any other sweep.
func (r *SweepReport) tallyText() string {
	if r.LeaderTally == nil {
		return ""
	}
	return r.LeaderTally.Text()
}

// nonconformingLeader says that the leader has broken a rule. The text's flaws may then hide the harm that this does.
func (r *SweepReport) nonconformingLeader() []string {
	if r.LeaderTally == nil || r.LeaderTally.Nonconforming == 0 || r.Violated > 0 {
		return nil
	}
	return []string{"the leader breaks a rule; no harm was traced to that, but the text's flaws can hide it"}
}

// describeHang returns the lines that name a run in which the leader did not answer.
func (r *SweepReport) describeHang(x *swept) string {
	text := fmt.Sprintf("Seed %d is inconclusive: %s\n", x.seed, strings.TrimSpace(x.result.Breach.Error()))
	if command := r.reproduce(x.design, x.seed, runner.LeaderContract); command != "" {
		text += "  Reproduce: " + command + "\n"
	}
	return text
}

// idleLeader says that another leader never finished a failover. Such a sweep proves nothing, however few its seeds and faults.
func (r *SweepReport) idleLeader() []string {
	stopped := slices.ContainsFunc(r.Coverage, func(c SweepCoverage) bool { return c.ID == "finished-stop" && c.Runs > 0 })
	if stopped || !r.hasLeader() || r.Runs == 0 {
		return nil
	}
	return []string{"the leader finished no stop in any run"}
}
