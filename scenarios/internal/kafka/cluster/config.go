package cluster

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
)

// smallBroker is the configuration of a broker that holds a few records and shares its machine.
const smallBroker = `log.dirs=data
controller.listener.names=CONTROLLER
inter.broker.listener.name=PLAINTEXT
auto.create.topics.enable=false
auto.leader.rebalance.enable=false
group.initial.rebalance.delay.ms=0
num.network.threads=1
num.io.threads=4
log.index.size.max.bytes=65536
log.cleaner.dedupe.buffer.size=2097152
initial.broker.registration.timeout.ms=300000
`

// configure writes a node's server.properties. A later line overrides an earlier one.
func (c *Cluster) configure(n *node) error {
	var roles, listeners, advertised []string
	protocols := "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT"
	listen := func(name, address, public string) {
		listeners, advertised = append(listeners, name+"://"+address), append(advertised, name+"://"+public)
	}
	if n.id < c.Brokers {
		roles = append(roles, "broker")
		listen("PLAINTEXT", n.address, n.address)
		if c.Secure {
			listen("SECURE", n.secure, n.secure)
			protocols += ",SECURE:SASL_SSL"
		}
		for i, peer := range c.Links {
			p := c.proxies[peer][n.id]
			listen(fmt.Sprint("LINK", i), p.upstream, p.listen)
			protocols += fmt.Sprintf(",LINK%d:PLAINTEXT", i)
		}
	}
	if n == c.controller() {
		roles = append(roles, "controller")
		listen("CONTROLLER", c.quorum, c.quorum)
	}
	replicas := fmt.Sprint(min(c.Brokers, 3))
	config := map[string]string{
		"node.id": fmt.Sprint(n.id), "process.roles": strings.Join(roles, ","),
		"listeners": strings.Join(listeners, ","), "advertised.listeners": strings.Join(advertised, ","),
		"listener.security.protocol.map": protocols, "controller.quorum.voters": fmt.Sprint(c.controller().id, "@", c.quorum),
		"default.replication.factor": replicas, "offsets.topic.replication.factor": replicas,
		"transaction.state.log.replication.factor": replicas, "mirror.state.topic.replication.factor": replicas,
		"transaction.state.log.min.isr": "1",
	}
	if c.kafka.Mirrors() {
		config["unstable.api.versions.enable"], config["unstable.feature.versions.enable"] = "true", "true"
	}
	if err := os.MkdirAll(c.LogDir(n.id), 0o755); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(n.dir, "server.properties"), []byte(smallBroker+properties(config)+properties(c.Config)), 0o644)
}

func properties(config map[string]string) (text string) {
	for _, key := range slices.Sorted(maps.Keys(config)) {
		text += key + "=" + strings.ReplaceAll(config[key], `\`, `\\`) + "\n"
	}
	return text
}

// Ports lie below the ephemeral range, so that no outgoing connection takes one while its broker is down.
const firstPort, ports = 10000, 22000

var (
	portOffset = rand.Uint32N(ports)
	portsTried atomic.Uint32
)

// reserve sets each address to a free loopback port.
func reserve(addresses ...*string) error {
	for tries := 0; len(addresses) > 0; tries++ {
		if tries == ports {
			return errors.New("no free port on 127.0.0.1")
		}
		address := fmt.Sprint("127.0.0.1:", firstPort+(portOffset+portsTried.Add(1))%ports)
		if l, err := net.Listen("tcp", address); err == nil && l.Close() == nil {
			*addresses[0], addresses = address, addresses[1:]
		}
	}
	return nil
}
