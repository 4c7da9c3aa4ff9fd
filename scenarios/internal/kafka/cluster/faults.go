package cluster

import (
	"context"
	"strings"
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
	for _, peer := range c.Links {
		for range c.Brokers {
			p := &proxy{}
			if err := reserve(&p.listen, &p.upstream); err != nil {
				return err
			}
			c.proxies[peer] = append(c.proxies[peer], p)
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
			p.stop()
		} else if err := p.start(); err != nil {
			return err
		}
	}
	return nil
}

// bootstrap returns the bootstrap.servers by which a peer reaches this cluster.
func (c *Cluster) bootstrap(peer string) string {
	addresses := make([]string, c.Brokers)
	for i := range addresses {
		addresses[i] = c.nodes[i].address
		if proxies := c.proxies[peer]; proxies != nil {
			addresses[i] = proxies[i].listen
		}
	}
	return strings.Join(addresses, ",")
}
