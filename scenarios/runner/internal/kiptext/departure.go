package kiptext

import (
	"errors"
	"fmt"
	"strings"

	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
)

// departure is a step of the leader that breaks a rule.
type departure struct {
	what     string // continues the sentence "the leader ..."
	steps    string // of the KIP, if they state the rule. Otherwise the rule is our reading
	decision string // whose option sets the rule, or ""
}

func departs(format string, args ...any) *departure {
	return &departure{what: fmt.Sprintf(format, args...)}
}

func (d *departure) from(steps string) *departure {
	d.steps = steps
	return d
}

func (d *departure) under(decision string) *departure {
	d.decision = decision
	return d
}

// explain says where the broken rule comes from, and which options would allow the step. m is the monitor before that step.
func (m Monitor) explain(d *departure, in leader.Input, out leader.Output) error {
	text, err := protocol.Revision(m.revision)
	if err != nil {
		return err
	}
	var broken, fitting []string
	if name := d.decision; name != "" && m.options.Get(name) != text.Get(name) {
		broken = append(broken, name+"="+m.options.Get(name))
	}
	for _, o := range protocol.DeclaredOptions() {
		switch {
		case o.Token == m.options.Get(o.Name), !m.acceptsWith(o, in, out):
		case o.Token != text.Get(o.Name):
			fitting = append(fitting, "--set "+o.String())
		case o.Name != d.decision: // the step is right without the declaration
			broken = append(broken, o.Name+"="+m.options.Get(o.Name))
		}
	}
	message := d.what + ". "
	switch {
	case len(broken) > 0:
		message += "That contradicts its declared option " + strings.Join(broken, " and ")
	case d.steps != "":
		message += "That contradicts the KIP's text (" + d.steps + ")"
	default:
		message += "That rule is our reading: the KIP's text does not state it"
	}
	if len(fitting) > 0 && len(broken) == 0 {
		message += ". If it is intended, declare it with " + strings.Join(fitting, " or ")
	}
	return errors.New(message)
}

// acceptsWith reports whether the step would be right if the leader had declared one more option.
func (m Monitor) acceptsWith(o protocol.Declared, in leader.Input, out leader.Output) bool {
	options := *m.options
	if options.Set(o.Name, o.Token) != nil {
		return false
	}
	m.rules = new(options.Reference())
	return m.observe(in, out) == nil
}
