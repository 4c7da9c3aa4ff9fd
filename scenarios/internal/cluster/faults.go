package cluster

import (
	"context"
	"errors"
	"strings"

	"github.com/Shopify/toxiproxy/v2"
	"github.com/rs/zerolog"
)

// Crash kills a broker and waits until the others have seen it fenced.
func (c *Cluster) Crash(ctx context.Context, broker int) error {
	n := c.nodes[broker]
	n.kill()
	n.down, n.paused = true, false
	return c.awaitMembers(ctx)
}

// Pause freezes a broker and waits until the others have seen it fenced.
func (c *Cluster) Pause(ctx context.Context, broker int) error {
	n := c.nodes[broker]
	if err := n.cmd.Process.Signal(sigStop); err != nil {
		return err
	}
	n.paused = true
	return c.awaitMembers(ctx)
}

// Heal restarts or resumes a broker and waits until it has rejoined. A restarted broker is killed when ctx is done.
func (c *Cluster) Heal(ctx context.Context, broker int) (err error) {
	n := c.nodes[broker]
	if n.down {
		err = c.launch(ctx, n)
	} else {
		err = n.cmd.Process.Signal(sigContinue)
	}
	if err != nil {
		return err
	}
	n.down, n.paused = false, false
	return c.awaitMembers(ctx)
}

func (c *Cluster) startProxies() error {
	server := toxiproxy.NewServer(toxiproxy.NewMetricsContainer(nil), zerolog.Nop()) // its HTTP API is never started
	for _, peer := range c.Links {
		for range c.Brokers {
			var listen, upstream string
			if err := reserve(&listen, &upstream); err != nil {
				return err
			}
			c.proxies[peer] = append(c.proxies[peer], toxiproxy.NewProxy(server, peer, listen, upstream))
		}
		if err := c.SetLink(peer, true); err != nil {
			return err
		}
	}
	return nil
}

// SetLink accepts the connections of a peer in Links, or closes and refuses them.
func (c *Cluster) SetLink(peer string, up bool) error {
	for _, p := range c.proxies[peer] {
		if !up {
			p.Stop()
		} else if err := p.Start(); err != nil && !errors.Is(err, toxiproxy.ErrProxyAlreadyStarted) {
			return err
		}
	}
	return nil
}

// Bootstrap returns the bootstrap.servers by which a peer reaches this cluster.
func (c *Cluster) Bootstrap(peer string) string {
	addresses := make([]string, c.Brokers)
	for i := range addresses {
		addresses[i] = c.nodes[i].address
		if proxies := c.proxies[peer]; proxies != nil {
			addresses[i] = proxies[i].Listen
		}
	}
	return strings.Join(addresses, ",")
}
