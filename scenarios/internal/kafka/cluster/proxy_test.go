package cluster

import (
	"bytes"
	"crypto/rand"
	"errors"
	"io"
	"net"
	"os"
	"testing"
	"time"

	"go.uber.org/goleak"
)

// hangLimit turns a hang into a failure.
const hangLimit = time.Minute

// link is a started proxy in front of a listener. Both are on loopback.
type link struct {
	*proxy
	t      *testing.T
	server *net.TCPListener
}

// newLink also checks that the stopped proxy leaves no goroutine.
func newLink(t *testing.T) link {
	t.Helper()
	before := goleak.IgnoreCurrent()
	server, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	l := link{&proxy{upstream: server.Addr().String()}, t, server}
	t.Cleanup(func() {
		l.stop()
		_ = server.Close()
		goleak.VerifyNone(t, before)
	})
	l.must(server.SetDeadline(time.Now().Add(hangLimit)))
	l.must(reserve(&l.listen))
	l.must(l.start())
	return l
}

func (l link) must(err error) {
	l.t.Helper()
	if err != nil {
		l.t.Fatal(err)
	}
}

func (l link) opened(c net.Conn, err error) net.Conn {
	l.t.Helper()
	l.must(err)
	l.t.Cleanup(func() { _ = c.Close() })
	l.must(c.SetDeadline(time.Now().Add(hangLimit)))
	return c
}

// connect returns the two ends of a new connection through the proxy.
func (l link) connect() (client, server net.Conn) {
	l.t.Helper()
	return l.opened(net.Dial("tcp", l.listen)), l.opened(l.server.Accept())
}

// wantDelivery sends more than the proxy copies at once.
func (l link) wantDelivery(from, to net.Conn) {
	l.t.Helper()
	sent, got := make([]byte, 1<<21), make([]byte, 1<<21)
	_, _ = rand.Read(sent) // never fails
	written := make(chan error)
	go func() {
		_, err := from.Write(sent)
		written <- err
	}()
	_, err := io.ReadFull(to, got)
	l.must(errors.Join(err, <-written))
	if !bytes.Equal(got, sent) {
		l.t.Error("the bytes changed on the way")
	}
}

func (l link) wantClosed(c net.Conn) {
	l.t.Helper()
	if n, err := c.Read(make([]byte, 1)); n > 0 || errors.Is(err, os.ErrDeadlineExceeded) {
		l.t.Errorf("read %d bytes and %v; want a closed connection", n, err)
	}
}

//test:race
func TestStoppedProxyClosesAndRefusesConnections(t *testing.T) {
	l := newLink(t)
	for range 3 {
		client, server := l.connect()
		idleClient, idleServer := l.connect()
		l.must(l.start()) // a second start keeps the connections
		l.wantDelivery(client, server)
		l.wantDelivery(server, client)

		l.stop()
		l.stop()
		_, _ = client.Write([]byte("late")) // may fail, and must not arrive
		for _, c := range []net.Conn{client, server, idleClient, idleServer} {
			l.wantClosed(c)
		}
		if c, err := net.Dial("tcp", l.listen); err == nil {
			_ = c.Close()
			t.Error("the stopped proxy accepted a connection")
		}
		l.must(l.start())
	}
}

// A paused broker does not read, so the proxy can be blocked in a write.
//
//test:race
func TestProxyStopsWhileTheServerDoesNotRead(t *testing.T) {
	l := newLink(t)
	client, server := l.connect()
	var err error
	for chunk := make([]byte, 1<<20); err == nil; _, err = client.Write(chunk) {
		l.must(client.SetWriteDeadline(time.Now().Add(100 * time.Millisecond)))
	}
	if !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Fatalf("got %v; want full buffers", err)
	}
	l.stop()
	l.wantClosed(client)
	if _, err := io.Copy(io.Discard, server); errors.Is(err, os.ErrDeadlineExceeded) {
		t.Error("the server's connection is still open")
	}
}

//test:race
func TestProxyPassesOnAClose(t *testing.T) {
	l := newLink(t)
	client, server := l.connect()
	otherClient, otherServer := l.connect()
	l.must(client.Close())
	l.wantClosed(server)

	_, err := otherServer.Write([]byte("last response"))
	l.must(errors.Join(err, otherServer.Close()))
	if got, err := io.ReadAll(otherClient); string(got) != "last response" || err != nil {
		t.Errorf("got %q, %v; want the last response and then EOF", got, err)
	}
}

//test:race
func TestProxyClosesAConnectionToADeadServer(t *testing.T) {
	l := newLink(t)
	l.must(l.server.Close())
	l.wantClosed(l.opened(net.Dial("tcp", l.listen)))
}

func TestProxyReportsATakenPort(t *testing.T) {
	l := newLink(t)
	second := &proxy{listen: l.listen, upstream: l.upstream}
	defer second.stop()
	if second.start() == nil {
		t.Error("two proxies listen on one port")
	}
}
