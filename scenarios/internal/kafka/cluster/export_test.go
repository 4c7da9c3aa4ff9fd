//go:build unix

package cluster

import (
	"context"
	"syscall"
)

// Terminate shuts a broker down cleanly and waits until the others have seen it fenced.
func (c *Cluster) Terminate(ctx context.Context, broker int) error {
	n := c.nodes[broker]
	if err := n.cmd.Process.Signal(syscall.SIGTERM); err != nil {
		return err
	}
	<-n.exited // ctx kills it at the latest
	n.down = true
	return c.awaitMembers(ctx)
}
