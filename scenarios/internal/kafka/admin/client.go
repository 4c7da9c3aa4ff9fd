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
	client      *kgo.Client
	admin       *kadm.Client
	connections *connections
	untried     []string // the bootstrap servers, until one has answered
	id          string   // of the cluster that answered first
}

// NewClient returns a client that closes when ctx ends. It does not connect. The path of the properties is empty for plaintext.
func NewClient(ctx context.Context, bootstrap []string, properties string) (_ *Client, err error) {
	if len(bootstrap) == 0 { // kgo would fall back to localhost:9092
		return nil, errors.New("no bootstrap server")
	}
	var opts []kgo.Opt
	conns := &connections{open: dialer.DialContext, silent: map[string]error{}}
	if properties != "" {
		if opts, conns.open, err = securityOptions(properties); err != nil {
			return nil, err
		}
	}
	versions := kversion.V3_9_0() // later request versions name topics by id
	versions.SetMaxKeyVersion(kmsg.DescribeTopicPartitions.Int16(), 0)
	client, err := kgo.NewClient(append(opts, kgo.SeedBrokers(bootstrap...), kgo.ClientID("mirrorsim"), kgo.DisableClientMetrics(),
		kgo.MaxVersions(versions), kgo.RequestTimeoutOverhead(requestTimeout), kgo.Dialer(conns.dial), kgo.WithHooks(conns),
		kgo.RequestRetries(0), kgo.MetadataMinAge(time.Second))...)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, client.Close)
	return &Client{client: client, admin: kadm.NewClient(client), connections: conns, untried: bootstrap}, nil
}

// bootstrap asks all bootstrap servers at once, and starts from the first that lists a broker. It alone decides that a cluster is down.
func (c *Client) bootstrap(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	errs := make([]error, len(c.untried))
	var requests sync.WaitGroup
	for i, server := range c.untried {
		requests.Go(func() {
			if errs[i] = c.greet(ctx, server); errs[i] == nil {
				cancel()
			}
		})
	}
	requests.Wait()
	i := slices.Index(errs, nil)
	if i < 0 {
		return bootstrapError(errs)
	}
	server := c.untried[i]
	c.untried = nil
	return c.client.UpdateSeedBrokers(server)
}

var errNoBrokers = errors.New("it lists no broker")

// greet returns nil if a bootstrap server lists a broker. One that cannot be connected to is not retried.
// It needs a client of its own, because kgo cannot send a request to a chosen bootstrap server.
func (c *Client) greet(ctx context.Context, address string) error {
	server, err := kgo.NewClient(append(slices.Clone(c.client.Opts()), kgo.SeedBrokers(address), kgo.WithContext(ctx))...)
	if err != nil {
		return err
	}
	defer server.Close()
	var reply *kmsg.MetadataResponse
	c.retry(ctx, func() retrial {
		if reply, err = brokersRequest().RequestWith(ctx, server); dialFailed(err) {
			return never
		}
		return retrialAfter(err)
	})
	if err == nil && len(reply.Brokers) == 0 {
		return errNoBrokers
	}
	return err
}

// brokersRequest asks for the cluster id and the brokers only.
func brokersRequest() *kmsg.MetadataRequest {
	request := kmsg.NewPtrMetadataRequest()
	request.Topics = []kmsg.MetadataRequestTopic{} // nil means all
	return request
}

// bootstrapError explains why no bootstrap server gave metadata, from the one that got furthest.
func bootstrapError(errs []error) error {
	accepted := slices.DeleteFunc(slices.Clone(errs), dialFailed)
	if i := slices.IndexFunc(accepted, func(err error) bool { return !timedOut(err) }); i >= 0 {
		return noMetadata(accepted[i])
	}
	if len(accepted) > 0 {
		return noMetadata(accepted[0])
	}
	for _, err := range errs {
		if op, _ := errors.AsType[*net.OpError](err); !silent(op) {
			return fmt.Errorf("%w, which does not show that the cluster is down: check the address", op)
		}
	}
	op, _ := errors.AsType[*net.OpError](errs[0])
	return fmt.Errorf("%w: %w", ErrNoAnswer, op)
}

// noMetadata explains the error of a server that has accepted the connection.
func noMetadata(err error) error {
	if errors.Is(err, ErrSilent) {
		return fmt.Errorf("%w, although it accepted the connection", plainly(err))
	}
	return fmt.Errorf("a server accepted the connection but gave no metadata (%w): check security.protocol, the login and the "+
		"certificates, and that the port is a broker's and not a controller's", err)
}

// dialFailed reports whether no TCP connection was made.
func dialFailed(err error) bool {
	op, ok := errors.AsType[*net.OpError](err)
	return ok && op.Op == "dial"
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
	if c.untried != nil {
		if err := c.bootstrap(ctx); err != nil {
			return m, err
		}
	}
	c.retry(ctx, func() retrial {
		m, err = c.admin.Metadata(ctx)
		return retrialAfter(err)
	})
	if dialFailed(err) {
		return m, fmt.Errorf("a server that was up cannot be reached any more (%w): import again", err)
	}
	if err != nil || len(m.Brokers) == 0 {
		return m, noMetadata(cmp.Or(err, errNoBrokers))
	}
	if c.id = cmp.Or(c.id, m.Cluster); m.Cluster != c.id {
		return m, fmt.Errorf("%w of a broker now leads to another cluster: %s, not %s", ErrAdvertised, m.Cluster, c.id)
	}
	return m, nil
}
