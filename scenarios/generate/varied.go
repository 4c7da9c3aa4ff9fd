package generate

// variedPercent is the share of swarm seeds whose parameters are drawn from the product's tables. Short clocks delete records that the
// other seeds' steps depend on, so some bugs show sooner without them.
const variedPercent = 25

// maybeVary may draw the settings, topic configs and step forms of a finished scenario.
func (g *generator) maybeVary() {
	if g.chance(varyOf, variedPercent) {
		varyScenario(g.s, g.now, func(n int) int { return g.ask(varyOf, n) })
	}
}
