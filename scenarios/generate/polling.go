package generate

import (
	"strconv"

	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// heartbeat is the longest broker heartbeat interval. One lost heartbeat does not end the session.
const heartbeat = 4 * id.Second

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
	g.set("broker-heartbeat", heartbeat.String())
}

// set adds a setting to the scenario.
func (g *generator) set(key, value string) {
	g.s.Settings = append(g.s.Settings, format.Set{Key: key, Token: value})
}

// tune sizes the internal topics, and lowers a few limits and timeouts so that a short run reaches them.
func (g *generator) tune(internalPartitions int) {
	g.internalPartitions = internalPartitions
	for _, key := range []string{"state-partitions", "transaction-partitions", "group-partitions"} {
		g.set(key, strconv.Itoa(internalPartitions))
	}
	if !g.level.Budget().Portfolio {
		return
	}
	for _, x := range [][2]string{
		{"fetch-max-batches", "2"}, {"producer-id-block", "2"}, {"checkpoint", "7s"}, {"transaction-timeout", "8s"},
		{"request-timeout", "15s"}, {"delivery-timeout", "31s"}, {"group-session", "15s"},
	} {
		if g.chance(settingOf, 30) {
			g.set(x[0], x[1])
		}
	}
}
