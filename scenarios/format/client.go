package format

// Client is one client, at home on a cluster:
//
//	client p producer on A
//	client q producer on A plain
//	client r consumer on B
//
// A producer is idempotent unless it is plain. Every act names the partition it goes to, on whichever cluster.
type Client struct {
	Pos
	Name string
	Kind ClientKind
	On   string
	// Plain producers send batches without a producer id.
	Plain bool
}

// ClientKind is what a client is.
type ClientKind uint8

// The kinds of clients.
const (
	Producer ClientKind = iota
	Transactional
	Consumer
	Group
	Processor // reads in a group and writes in transactions, both under its own name
)

var clientKinds = []string{"producer", "transactional", "consumer", "group", "processor"}

// String is the word in the file.
func (k ClientKind) String() string { return clientKinds[k] }

// HasGroup reports whether a client of this kind is the member of a consumer group.
func (k ClientKind) HasGroup() bool { return k == Group || k == Processor }

// HasTransactions reports whether a client of this kind has a transactional id.
func (k ClientKind) HasTransactions() bool { return k == Transactional || k == Processor }

func parseClient(l *line) {
	c := Client{Name: l.name("a name for the client")}
	if l.p.s.client(c.Name) != nil {
		l.fail(c.Name, "duplicate client name")
	}
	c.Kind = ClientKind(l.oneOf("unknown kind of client", clientKinds...))
	l.keyword("on")
	c.On = l.cluster().Name
	if c.Kind != Producer && l.more() {
		l.fail(l.peek(), "a "+c.Kind.String()+" client takes no option")
	}
	for l.more() {
		key, _ := l.option("a producer", "idempotent", "plain")
		if c.Plain = key == "plain"; len(l.seen) > 1 {
			l.fail(key, "a producer is either idempotent or plain")
		}
	}
	c.Pos = l.p.pos()
	l.p.s.Clients = append(l.p.s.Clients, c)
	l.checkNodes(c.Name)
}

func (c *Client) appendText(dst []byte) []byte {
	dst = append(dst, "client "+c.Name+" "+c.Kind.String()+" on "+c.On...)
	return appendFlag(dst, " plain", c.Plain)
}
