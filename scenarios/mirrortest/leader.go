package mirrortest

import (
	"errors"

	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
)

// Leader runs the machines that newMachine returns in place of the built-in leader of each mirrored partition, as --leader does.
// newMachine is called at each election, with the rules of the test's revision:
//
//	mirrortest.Sweep(t, faults.Swarm, mirrortest.Leader(leader.NewReference))
//
// The default revision is then hardened, also for a scenario that names first. A leader-side option in [Protocol] declares that the
// machines follow it, and the rules then have it. The test fails at once if it asks for something that only the built-in leader has: the
// revision first, an option that cannot be declared, an undeclared one in a set line, [Rules] or [CheckRules].
//
// To test a leader of the KIP as published, choose its revision and accept the flaws of the text:
//
//	mirrortest.Sweep(t, faults.Swarm, mirrortest.Leader(leader.NewKIP), mirrortest.Protocol("start-stop"), mirrortest.AllowKnown())
func Leader(newMachine func(kip1279.Revision) leader.Machine) Option {
	return func(c *config) {
		c.once("Leader")
		if c.leader = (&protocol.Leader{New: newMachine}); newMachine == nil {
			c.err = errors.New("the option Leader needs a function that returns a machine")
		}
	}
}

// checkLeader refuses the options that have no meaning for a leader under test.
func (c *config) checkLeader() error {
	switch {
	case c.leader == nil:
		return nil
	case c.rules != nil:
		return errors.New("only the built-in leader calls custom Rules; put them in the machine that Leader returns")
	case c.known != nil && !protocol.KIPLeader().Implements(c.revision):
		return errors.New(`AllowKnown with Leader accepts only the flaws of our reading of the KIP: ` +
			`add Protocol("start-stop") or "add-remove"`)
	}
	return nil
}
