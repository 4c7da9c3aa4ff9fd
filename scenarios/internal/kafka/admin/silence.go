package admin

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"sync"

	"github.com/twmb/franz-go/pkg/kgo"
)

// ErrSilent means that a broker let a connection or a request time out, as a frozen one does.
var ErrSilent = errors.New("did not answer in time")

// silenceError is the error of every request to an address that has timed out once.
type silenceError struct {
	address string
	timeout error
}

func (e *silenceError) Error() string   { return fmt.Sprintf("%.80s %v", e.address, ErrSilent) }
func (e *silenceError) Unwrap() []error { return []error{ErrSilent, e.timeout} }

// timedOut reports whether a broker has let a connection or a request time out. A lookup that times out says nothing about the broker.
func timedOut(err error) bool {
	expired := errors.Is(err, os.ErrDeadlineExceeded) || errors.Is(err, context.DeadlineExceeded)
	return expired && !errors.As(err, new(*net.DNSError))
}

// plainly returns the silence behind an error, without what kgo has wrapped it in, or else the error itself.
func plainly(err error) error {
	if silence, ok := errors.AsType[*silenceError](err); ok {
		return silence
	}
	return err
}

type dialFunc func(ctx context.Context, network, address string) (net.Conn, error)

// connections opens a client's connections, and waits for each address at most once. After a timeout, every dial and write to that
// address fails at once. This also covers the requests and the second connection that kgo makes on its own.
type connections struct {
	open dialFunc

	mu     sync.Mutex
	silent map[string]error // by address
}

func (c *connections) dial(ctx context.Context, network, address string) (net.Conn, error) {
	if err := c.silence(address); err != nil {
		return nil, err
	}
	conn, err := c.open(ctx, network, address)
	if err != nil {
		c.observe(address, err)
		return nil, err
	}
	return &connection{Conn: conn, owner: c, address: address}, nil
}

// OnBrokerE2E implements kgo.HookBrokerE2E. kgo calls it before the request returns.
func (c *connections) OnBrokerE2E(b kgo.BrokerMetadata, _ int16, request kgo.BrokerE2E) {
	c.observe(net.JoinHostPort(b.Host, fmt.Sprint(b.Port)), request.Err())
}

func (c *connections) observe(address string, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if timedOut(err) && c.silent[address] == nil {
		c.silent[address] = &silenceError{address: address, timeout: err}
	}
}

// silence returns nil unless the address has timed out.
func (c *connections) silence(address string) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.silent[address]
}

func (c *connections) countSilent() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.silent)
}

// connection is one of the several that kgo keeps to a broker.
type connection struct {
	net.Conn
	owner   *connections
	address string
}

func (c *connection) Write(p []byte) (int, error) {
	if err := c.owner.silence(c.address); err != nil {
		return 0, err
	}
	return c.Conn.Write(p)
}
