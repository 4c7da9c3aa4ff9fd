package sweep

import (
	"errors"
	"slices"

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

// idleLeader says that another leader never finished a failover. Such a sweep proves nothing, however few its seeds and faults.
func (r *SweepReport) idleLeader() []string {
	stopped := slices.ContainsFunc(r.Coverage, func(c SweepCoverage) bool { return c.ID == "finished-stop" && c.Runs > 0 })
	if stopped || !r.hasLeader() || r.Runs == 0 {
		return nil
	}
	return []string{"the leader finished no stop in any run"}
}
