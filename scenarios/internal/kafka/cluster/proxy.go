package cluster

import (
	"context"
	"io"
	"net"
	"sync"
	"time"
)

// proxy forwards TCP connections from listen to upstream while it is started. start and stop must not run concurrently.
type proxy struct {
	listen, upstream string

	cancel  context.CancelFunc // nil while stopped
	running sync.WaitGroup
}

// start accepts connections, unless the proxy already does.
func (p *proxy) start() error {
	if p.cancel != nil {
		return nil
	}
	listener, err := net.Listen("tcp", p.listen)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(context.Background())
	p.cancel = cancel
	p.running.Go(func() { closeWhenDone(ctx, listener) })
	p.running.Go(func() { p.accept(ctx, listener) })
	return nil
}

// stop closes the listener and every connection. Once it returns, nothing more is forwarded.
func (p *proxy) stop() {
	if p.cancel == nil {
		return
	}
	p.cancel()
	p.running.Wait()
	p.cancel = nil
}

func (p *proxy) accept(ctx context.Context, listener net.Listener) {
	for ctx.Err() == nil {
		client, err := listener.Accept()
		if err != nil {
			_ = Sleep(ctx, 100*time.Millisecond) // a lack of file descriptors can pass, so only stop ends the loop
			continue
		}
		p.running.Go(func() { p.forward(ctx, client) })
	}
}

// forward copies both ways, and closes both connections when either ends. Kafka never half-closes a connection.
func (p *proxy) forward(ctx context.Context, client net.Conn) {
	ctx, hangUp := context.WithCancel(ctx)
	defer hangUp()
	p.running.Go(func() { closeWhenDone(ctx, client) })

	server, err := new(net.Dialer).DialContext(ctx, "tcp", p.upstream)
	if err != nil {
		return // the client sees a closed connection, and retries
	}
	relay := func(to, from net.Conn) {
		_, _ = io.Copy(to, from) // an error ends the connection, as EOF does
		hangUp()
	}
	p.running.Go(func() { relay(server, client) })
	p.running.Go(func() { relay(client, server) })
	closeWhenDone(ctx, server)
}

func closeWhenDone(ctx context.Context, c io.Closer) {
	<-ctx.Done()
	_ = c.Close() // nothing is buffered, so nothing can be lost
}
