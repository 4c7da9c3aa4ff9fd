package generate

import (
	"slices"
	"strconv"

	"mirrorsim/scenarios/format"
)

// committedReader is the consumer that uses read_committed.
const committedReader = "rc"

// addClients declares the producers, consumers and groups, and draws the key space that the producers share.
func (g *generator) addClients() {
	g.keys = pick(g, keyOf, 0, 2, 4, 4, 12, 12)
	g.s.Clients = []format.Client{
		{Name: "p", On: "A"},
		{Name: "q", On: "B"},
		{Name: "r", Kind: format.Consumer, On: pick(g, sideOf, "B", "B", "A")},
	}
	add := func(n int, c format.Client) {
		for i := range n {
			numbered := c
			numbered.Name += strconv.Itoa(i)
			g.s.Clients = append(g.s.Clients, numbered)
		}
	}
	g.x.committed = g.chance(transactionsOf, 72)
	for _, on := range []string{"A", "B"} {
		add(pick(g, clientsOf, 0, 0, 1, 2), format.Client{Name: "p" + on, On: on, Plain: g.chance(clientKindOf, 35)})
		if g.x.committed {
			add(pick(g, clientsOf, 1, 2, 2, 3), format.Client{Name: "t" + on, Kind: format.Transactional, On: on})
		}
	}
	if g.x.committed {
		g.s.Clients = append(g.s.Clients, format.Client{Name: committedReader, Kind: format.Consumer, On: pick(g, sideOf, "B", "B", "A")})
	}
	if g.chance(groupsOf, 58) {
		add(pick(g, groupsOf, 1, 1, 2), format.Client{Name: "g", Kind: format.Group, On: "A"})
	}
}

// clients returns the names of the clients of a kind whose home is the cluster, or any cluster if it is empty.
func (g *generator) clients(kind format.ClientKind, cluster string) (names []string) {
	for _, c := range g.s.Clients {
		if c.Kind == kind && (cluster == "" || c.On == cluster) {
			names = append(names, c.Name)
		}
	}
	return names
}

// producer returns a random non-transactional producer of a cluster. A third cluster borrows one.
func (g *generator) producer(cluster string) string {
	if names := g.clients(format.Producer, cluster); len(names) > 0 {
		return pick(g, whichClient, names...)
	}
	return "q"
}

// writeAs returns a step in which a client writes at most limit records.
func (g *generator) writeAs(client string, tp format.TP, limit int) *format.Produce {
	a := &format.Produce{Client: client, To: tp, Count: 1 + g.ask(countOf, limit), Acks: -1, PID: -1}
	if slices.ContainsFunc(g.s.Clients, func(c format.Client) bool { return c.Name == client && c.Plain }) {
		a.Acks = pick[int8](g, acksOf, -1, -1, 1, 1, 0)
	}
	if g.full() {
		a.Count = 1
	}
	if g.keys > 0 {
		a.Key, a.Tombstone = 1+g.ask(keyOf, g.keys), g.chance(keyOf, 15)
	}
	a.Batch = g.batch(a.Count, 4)
	g.records += a.Count
	return a
}
