package generate

import (
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// polling lengthens the poll intervals of most runs. With Kafka's defaults, nine deliveries in ten belong to an empty fetch
// or a heartbeat. A held fetch still returns as soon as there is data, so replication is no slower.
func (g *generator) polling() {
	if !g.chance(pollingOf, 99) {
		return
	}
	wait := 12 * id.Second // one lost fetch does not exceed the replica lag time
	if g.x.unclean {
		wait = 6 * id.Second // below uncleanLag
	}
	g.set("fetch-max-wait", wait.String())
	g.set("long-poll-timeout", (wait + 2*id.Second).String())
	g.set("broker-heartbeat", "4s") // one lost heartbeat does not end the session
}

// set adds a setting to the scenario.
func (g *generator) set(key, value string) {
	g.s.Settings = append(g.s.Settings, format.Set{Key: key, Token: value})
}
