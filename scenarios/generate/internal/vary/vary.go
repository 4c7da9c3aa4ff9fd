package vary

import (
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// Draw returns one of n equally likely numbers, from 0 to n-1.
type Draw func(n int) int

// pass varies one scenario.
type pass struct {
	s      *format.Scenario
	length id.Duration // the time of the last step
	draw   Draw
}

// Scenario varies s, whose last step begins at the given time. A scenario within the fault model stays within it.
func Scenario(s *format.Scenario, length id.Duration, draw Draw) {
	p := &pass{s: s, length: length, draw: draw}
	p.varySettings()
	p.varyConfigs()
	p.varySteps()
	p.seekConsumers()
}

// oneIn is true once in n draws.
func (p *pass) oneIn(n int) bool { return p.draw(n) == n-1 }

func oneOf[T any](p *pass, values ...T) T { return values[p.draw(len(values))] }

// timeInRun is between a half and a 32nd of the run, in whole seconds.
func (p *pass) timeInRun() id.Duration {
	part := p.length >> (1 + p.draw(5))
	return max(part/id.Second, 1) * id.Second
}
