package admin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"
)

// ErrNoAnswer means that every connection to a bootstrap server was refused, timed out or found the host unreachable.
// The cluster may be down.
var ErrNoAnswer = errors.New("no broker answered")

// ErrAdvertised means that the bootstrap server answered, but the addresses that it gave do not lead to its cluster.
var ErrAdvertised = errors.New("the advertised address")

// requestTimeout is the default of Kafka's request.timeout.ms.
const requestTimeout = 30 * time.Second

var dialer = &net.Dialer{Timeout: 10 * time.Second} // the default of socket.connection.setup.timeout.ms

// Client reads one cluster.
type Client struct {
	client   *kgo.Client
	admin    *kadm.Client
	unprobed []string // the bootstrap servers, until one has accepted a connection
	id       string   // of the cluster that answered first
}

// NewClient returns a client that closes when ctx ends. It does not connect. The path of the properties is empty for plaintext.
func NewClient(ctx context.Context, bootstrap []string, properties string) (_ *Client, err error) {
	if len(bootstrap) == 0 { // kgo would fall back to localhost:9092
		return nil, errors.New("no bootstrap server")
	}
	var opts []kgo.Opt
	if properties != "" {
		if opts, err = securityOptions(properties); err != nil {
			return nil, err
		}
	}
	versions := kversion.V3_9_0() // later request versions name topics by id
	versions.SetMaxKeyVersion(kmsg.DescribeTopicPartitions.Int16(), 0)
	client, err := kgo.NewClient(append(opts, kgo.SeedBrokers(bootstrap...), kgo.ClientID("mirrorsim"), kgo.DisableClientMetrics(),
		kgo.MaxVersions(versions), kgo.RequestTimeoutOverhead(requestTimeout),
		kgo.RequestRetries(0), kgo.MetadataMinAge(time.Second))...)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, client.Close)
	return &Client{client: client, admin: kadm.NewClient(client), unprobed: bootstrap}, nil
}

// probe connects to every bootstrap server, and starts from the first that accepts. It alone decides that a cluster is silent.
func (c *Client) probe(ctx context.Context, dial func(context.Context, string, string) (net.Conn, error)) error {
	servers, errs, dials := c.unprobed, make([]error, len(c.unprobed)), new(sync.WaitGroup)
	for i, address := range servers {
		dials.Go(func() {
			conn, err := dial(ctx, "tcp", address)
			if errs[i] = err; err == nil {
				_ = conn.Close()
			}
		})
	}
	dials.Wait()
	if i := slices.Index(errs, nil); i >= 0 {
		c.unprobed = nil
		return c.client.UpdateSeedBrokers(servers[i:]...)
	}
	for _, err := range errs {
		if !silent(err) {
			return fmt.Errorf("%w, which does not show that the cluster is down: check the address", err)
		}
	}
	return fmt.Errorf("%w: %w", ErrNoAnswer, errs[0])
}

// silent reports whether a connection failed as it does when a broker or its host is down. A dead host of the same subnet is
// unreachable. An unreachable network is a fault of this machine, and a failed lookup has no address.
func silent(err error) bool {
	const windowsRefused, windowsHostUnreachable = 10061, 10065
	op, ok := errors.AsType[*net.OpError](err)
	if !ok || op.Addr == nil {
		return false
	}
	errno, _ := errors.AsType[syscall.Errno](err)
	return op.Timeout() ||
		slices.Contains([]syscall.Errno{syscall.ECONNREFUSED, syscall.EHOSTUNREACH, windowsRefused, windowsHostUnreachable}, errno)
}

// metadata is the first request of a reading.
func (c *Client) metadata(ctx context.Context) (m kadm.Metadata, err error) {
	if c.unprobed != nil {
		if err := c.probe(ctx, dialer.DialContext); err != nil {
			return m, err
		}
	}
	retry(ctx, func() bool {
		m, err = c.admin.Metadata(ctx)
		return retriable(err)
	})
	if op, ok := errors.AsType[*net.OpError](err); ok && op.Op == "dial" {
		return m, fmt.Errorf("a server that was up cannot be reached any more (%w): import again", err)
	}
	if err != nil || len(m.Brokers) == 0 {
		return m, fmt.Errorf("a server accepted the connection but gave no metadata (%w): check security.protocol, the login and the "+
			"certificates, and that the port is a broker's and not a controller's", cmp.Or(err, errors.New("it lists no broker")))
	}
	if c.id = cmp.Or(c.id, m.Cluster); m.Cluster != c.id {
		return m, fmt.Errorf("%w of a broker now leads to another cluster: %s, not %s", ErrAdvertised, m.Cluster, c.id)
	}
	return m, nil
}
