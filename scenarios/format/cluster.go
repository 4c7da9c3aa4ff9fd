package format

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"mirrorsim/model/id"
)

// Cluster is one Kafka cluster:
//
//	cluster A brokers=2
//	cluster B brokers=3 controllers=3 number=7
//	cluster C brokers=3 unmodified auto-create=false
//
// Its brokers are called a0, a1, … after it, its controllers a-c0, …, its metadata log a-log and its admin a-admin.
// If the name has a digit or a dash, the brokers are dc1-b0, dc1-b1, …, so that no two clusters share a node name.
type Cluster struct {
	Pos
	Name        string // letters, digits and dashes
	Brokers     int    // 1 to 16
	Controllers int    // 1 to 3
	Number      int    // selects the leader epochs of stop-bump=own-era, 1 to 16; 0: the cluster's position in the file
	Unmodified  bool   // it runs Kafka without mirroring, so it can only be a source

	// NoAutoCreate says that the real brokers have auto.create.topics.enable=false. The model's never create a topic for a client.
	NoAutoCreate bool
}

// Bounds of a topology. A topic id has 4 bits for the cluster, and a node index has 8.
const (
	maxClusters    = 16
	maxBrokers     = 16 // of one cluster; id.MaxBrokers bounds all of them
	maxControllers = 3
	maxNodes       = int(id.None)
)

// Node names the broker of that index.
func (c *Cluster) Node(broker int) string {
	if strings.ContainsAny(c.Name, "-0123456789") {
		return strings.ToLower(c.Name) + "-b" + strconv.Itoa(broker)
	}
	return strings.ToLower(c.Name) + strconv.Itoa(broker)
}

// Log names the node that holds the cluster's metadata log.
func (c *Cluster) Log() string { return strings.ToLower(c.Name) + "-log" }

// Controller names the controller of that index.
func (c *Cluster) Controller(i int) string { return strings.ToLower(c.Name) + "-c" + strconv.Itoa(i) }

// Admin names the cluster's admin client.
func (c *Cluster) Admin() string { return strings.ToLower(c.Name) + "-admin" }

func parseCluster(l *line) {
	c := Cluster{Name: l.name("a name for the cluster"), Controllers: 1}
	if l.err == nil && !clusterName.MatchString(c.Name) {
		l.fail(c.Name, "invalid cluster name", "1 to 63 letters, digits and inner dashes, such as A or us-east-1")
	}
	for _, o := range l.p.s.Clusters {
		if strings.EqualFold(o.Name, c.Name) {
			l.fail(c.Name, "duplicate cluster name (case is ignored)")
		}
	}
	l.options("cluster",
		numberOption(l, "brokers", &c.Brokers, 1, maxBrokers),
		numberOption(l, "controllers", &c.Controllers, 1, maxControllers),
		numberOption(l, "number", &c.Number, 1, maxClusters),
		flagOption("unmodified", &c.Unmodified),
		option{"auto-create=true|false", func(word, value string) {
			if value != "true" && value != "false" {
				l.fail(word, "invalid value", "true", "false")
			}
			c.NoAutoCreate = value == "false"
		}})
	if l.err == nil && c.Brokers == 0 {
		l.fail("", "the number of brokers is missing", "brokers=N")
	}
	c.Pos = l.p.pos()
	l.p.s.Clusters = append(l.p.s.Clusters, c)
	l.checkNodes(c.Name)
}

// checkNodes refuses a topology that the model's small integers cannot hold, or whose nodes have not a name each.
func (l *line) checkNodes(word string) {
	brokers, nodes := len(l.p.s.brokers()), l.p.s.Nodes()
	if len(l.p.s.Clusters) > maxClusters || brokers > id.MaxBrokers || len(nodes) > maxNodes {
		l.fail(word, "the topology is too large", "at most 16 clusters, 64 brokers and 255 nodes")
	}
	for _, c := range l.p.s.Clusters { // a fault's target may be either
		if slices.Contains(nodes, c.Name) && l.p.s.client(c.Name) == nil {
			l.fail(word, "a cluster and a node would both be named "+c.Name)
		}
	}
	slices.Sort(nodes)
	for i := 1; i < len(nodes); i++ {
		if nodes[i] == nodes[i-1] {
			l.fail(word, "a client and a node of a cluster would both be called "+nodes[i])
		}
	}
}

var clusterName = regexp.MustCompile(`^[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?$`)

// String returns the cluster's statement.
func (c *Cluster) String() string { return string(c.appendText(nil)) }

func (c *Cluster) appendText(dst []byte) []byte {
	dst = append(dst, "cluster "+c.Name...)
	dst = appendOption(dst, "brokers", c.Brokers)
	dst = appendUnless(dst, "controllers", c.Controllers, 1)
	dst = appendUnless(dst, "number", c.Number, 0)
	dst = appendFlag(dst, " unmodified", c.Unmodified)
	return appendFlag(dst, " auto-create=false", c.NoAutoCreate)
}

// Nodes are the names of all nodes in the order of id.Node: first the brokers of all clusters, then each cluster's
// metadata log and controllers, then the clients, then the admins.
func (s *Scenario) Nodes() []string {
	names := s.brokers()
	for i := range s.Clusters {
		names = append(names, s.Clusters[i].Log())
		names = append(names, s.Clusters[i].controllers()...)
	}
	for i := range s.Clients {
		names = append(names, s.Clients[i].Name)
	}
	for i := range s.Clusters {
		names = append(names, s.Clusters[i].Admin())
	}
	return names
}
