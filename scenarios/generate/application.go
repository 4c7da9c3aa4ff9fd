package generate

// applicationPercent is the share of the swarm seeds with transactions that also get an exactly-once application.
const applicationPercent = 20

// maybeAddApplication may add a processor of the main topic to a finished scenario.
func (g *generator) maybeAddApplication() {
	if g.x.committed && g.chance(applicationOf, applicationPercent) {
		addApplication(g.s, "t", func(n int) int { return g.ask(applicationOf, n) })
	}
}
