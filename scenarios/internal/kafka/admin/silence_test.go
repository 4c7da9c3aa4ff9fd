package admin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// frozenBroker accepts connections, as the kernel of a frozen broker does, and never answers.
func frozenBroker(t *testing.T) string {
	return Listen(t, func(conn net.Conn) { _, _ = io.Copy(io.Discard, conn) })
}

// freezer makes one address stop answering. Each read from it then times out at once, and counts as a wait.
type freezer struct {
	address string
	frozen  atomic.Bool
	waits   atomic.Int32
}

func (f *freezer) client(t *testing.T, bootstrap ...string) *Client {
	c := must(NewClient(t.Context(), bootstrap, ""))
	c.connections.open = func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := dialer.DialContext(ctx, network, address)
		if err != nil || address != f.address {
			return conn, err
		}
		return &freezingConn{Conn: conn, freezer: f}, nil
	}
	return c
}

type freezingConn struct {
	net.Conn
	*freezer
}

func (c *freezingConn) Read(p []byte) (int, error) {
	if c.frozen.Load() {
		c.waits.Add(1)
		_ = c.SetReadDeadline(time.Unix(1, 0))
	}
	return c.Conn.Read(p)
}

//test:race
func TestFrozenBootstrapServerIsSkipped(t *testing.T) {
	frozen, healthy := frozenBroker(t), FakeCluster(t, nil)
	for _, servers := range [][]string{{frozen, healthy}, {healthy, frozen}, {frozen, ClosedPort(t), frozenBroker(t), healthy}} {
		client := must(NewClient(t.Context(), servers, ""))
		c, err := client.Snapshot(t.Context())
		if err != nil || c.Gaps != nil || client.connections.countSilent() > 0 {
			t.Errorf("%v: %+v, %v", servers, c, err)
		}
	}
}

func TestOnlyBootstrapServerIsFrozen(t *testing.T) {
	f := &freezer{address: frozenBroker(t)}
	f.frozen.Store(true)
	_, err := f.client(t, ClosedPort(t), f.address).Snapshot(t.Context())
	want := f.address + " did not answer in time, although it accepted the connection"
	if !errors.Is(err, ErrSilent) || errors.Is(err, ErrNoAnswer) || err.Error() != want || f.waits.Load() != 1 {
		t.Errorf("%v, after %d waits", err, f.waits.Load())
	}
}

// Broker 1 leads t1-0. It freezes before the import, between the readings, or during the second one.
func TestFrozenLeaderIsWaitedForOnce(t *testing.T) {
	for _, moment := range []string{"before", "between", "during"} {
		f := &freezer{}
		var addresses [2]netip.AddrPort
		var brokers [2]*fakeBroker
		tamper := func(response kmsg.Response) {
			switch r := response.(type) {
			case *kmsg.MetadataResponse:
				r.Brokers = upTo(2, func(id int32) kmsg.MetadataResponseBroker {
					return kmsg.MetadataResponseBroker{NodeID: id, Host: "127.0.0.1", Port: int32(addresses[id].Port())}
				})
				r.Topics[1].Partitions[0].Leader = 1
			case *kmsg.DescribeTopicPartitionsResponse:
				f.frozen.Store(true)
			}
		}
		for i := range brokers {
			brokers[i] = &fakeBroker{topics: 9, partitions: 1, groups: 1, lastAPI: kmsg.DescribeTopicPartitions, tamper: tamper}
			addresses[i] = netip.MustParseAddrPort(brokers[i].listen(t))
		}
		f.address = addresses[1].String()
		client := f.client(t, addresses[0].String())
		f.frozen.Store(moment == "before")
		must(client.Sample(t.Context()))
		f.frozen.Store(moment != "during")
		c := must(client.Snapshot(t.Context()))
		if subjects(c) != "[broker 1 t1-0]" || len(c.Latest) != 8 || len(c.Epochs) != 8 || f.waits.Load() != 1 {
			t.Errorf("%s: %d waits, %+v", moment, f.waits.Load(), c)
		}
		for _, gap := range c.Gaps {
			if !strings.Contains(fmt.Sprint(gap), "("+f.address+" did not answer in time)") {
				t.Errorf("%s: %v does not name the broker", moment, gap)
			}
		}
	}
}
