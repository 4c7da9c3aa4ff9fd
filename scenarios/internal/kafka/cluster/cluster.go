package cluster

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"
)

// Spec describes a cluster. Broker ids start at 0.
type Spec struct {
	Name               string
	Brokers            int
	SeparateController bool              // needed for broker faults; otherwise the last broker is also the controller
	Links              []string          // peers that connect through proxies, for SetLink
	Secure             bool              // adds a SASL_SSL listener named SECURE, which Config must configure
	Config             map[string]string // additional broker properties
}

// Cluster is a running cluster. Faults and Close must not run concurrently with other calls.
type Cluster struct {
	Spec
	Client *kgo.Client // knows only running brokers, so a fault replaces it; nil if there are none

	kafka           *Kafka
	dir, id, quorum string
	nodes           []*node
	proxies         map[string][]*proxy // by peer and broker
	archive         sync.Once
	tools           chan struct{} // limits concurrent tool runs, which would starve the brokers
}

type node struct {
	id           int
	dir, address string
	secure       string // the address of the SECURE listener
	cmd          *exec.Cmd
	exited       chan struct{}
	down, paused bool // by a fault
}

// startLimit is generous because the machine may be busy.
const startLimit = 5 * time.Minute

// Start formats a cluster in dir and waits for its brokers. They are killed by Close, or when ctx is done.
func Start(ctx context.Context, k *Kafka, dir string, spec Spec) (*Cluster, error) {
	// A cluster id is 16 bytes in base64, so its last character has only two bits.
	c := &Cluster{Spec: spec, kafka: k, dir: dir, id: rand.Text()[:21] + "A", proxies: map[string][]*proxy{},
		tools: make(chan struct{}, runtime.NumCPU()+1)}
	for i := range spec.Brokers {
		c.nodes = append(c.nodes, &node{id: i, dir: filepath.Join(dir, fmt.Sprint("broker-", i))})
	}
	if spec.SeparateController {
		c.nodes = append(c.nodes, &node{id: spec.Brokers, dir: filepath.Join(dir, "controller")})
	}
	if err := c.start(ctx); err != nil {
		c.Close()
		return nil, fmt.Errorf("starting cluster %s: %w", spec.Name, err)
	}
	return c, nil
}

func (c *Cluster) controller() *node { return c.nodes[len(c.nodes)-1] }

func (c *Cluster) start(ctx context.Context) error {
	if err := errors.Join(reserve(&c.quorum), c.startProxies()); err != nil {
		return err
	}
	for _, n := range slices.Backward(c.nodes) {
		if err := errors.Join(reserve(&n.address, &n.secure), c.configure(n)); err != nil {
			return err
		}
		if err := c.format(ctx, n); err != nil {
			return err
		}
		if err := c.launch(ctx, n); err != nil {
			return err
		}
	}
	return c.awaitMembers(ctx)
}

func (c *Cluster) format(ctx context.Context, n *node) error {
	if n != c.controller() { // a broker needs only its identity, which is not worth a JVM
		identity := fmt.Appendf(nil, "version=1\ncluster.id=%s\nnode.id=%d\n", c.id, n.id)
		return os.WriteFile(filepath.Join(c.LogDir(n.id), "meta.properties"), identity, 0o644)
	}
	args := []string{"kafka.tools.StorageTool", "format", "--cluster-id", c.id, "--config", "server.properties"}
	if c.kafka.Mirrors() {
		args = append(args, "--feature", "mirror.version=1")
	}
	cmd, out := c.kafka.Java(ctx, n.dir, nil, args...), &output{}
	cmd.Stdout, cmd.Stderr = out, out
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("formatting storage: %w: %s", err, cause(out.text))
	}
	return nil
}

func (c *Cluster) launch(ctx context.Context, n *node) error {
	log, err := os.OpenFile(filepath.Join(n.dir, "server.log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		return err
	}
	cmd, exited := c.kafka.Java(ctx, n.dir, []string{"-Dlog4j2.simplelogLevel=INFO"}, "kafka.Kafka", "server.properties"), make(chan struct{})
	cmd.Stdout, cmd.Stderr = log, log
	if err = cmd.Start(); err == nil {
		n.cmd, n.exited = cmd, exited
		go func() {
			_ = cmd.Wait() // Err reports an unexpected exit
			close(exited)
		}()
	}
	return errors.Join(err, log.Close())
}

func (n *node) running() bool {
	select {
	case <-n.exited:
		return false
	default:
		return n.cmd != nil
	}
}

func (n *node) kill() {
	if n.running() {
		_ = n.cmd.Cancel() // fails only if the node has just exited
		<-n.exited
	}
}

// log returns the node's output, without the middle of a long one. It only adds detail to messages, so an error shortens it.
func (n *node) log() []byte {
	f, err := os.Open(filepath.Join(n.dir, "server.log"))
	if err != nil {
		return nil
	}
	defer func() { _ = f.Close() }()
	const half = maxOutput / 2
	size, _ := f.Seek(0, io.SeekEnd)
	text, _ := io.ReadAll(io.MultiReader(io.NewSectionReader(f, 0, half), io.NewSectionReader(f, max(half, size-half), half)))
	return text
}

// Err reports a node that has exited without being told to.
func (c *Cluster) Err() error {
	for _, n := range c.nodes {
		if !n.down && !n.running() {
			return fmt.Errorf("%s of %s exited: %s", filepath.Base(n.dir), c.Name, cause(n.log()))
		}
	}
	return nil
}

// awaitMembers waits until each running broker lists exactly the running brokers, and then replaces the client.
func (c *Cluster) awaitMembers(ctx context.Context) (err error) {
	ctx, cancel := context.WithTimeout(ctx, startLimit)
	defer cancel()
	c.closeClient()
	addresses := c.Addresses()
	for _, address := range addresses {
		for why := c.lists(ctx, address); why != nil; why = c.lists(ctx, address) {
			if err := c.Err(); err != nil {
				return err
			}
			if err := Sleep(ctx, 300*time.Millisecond); err != nil {
				return fmt.Errorf("%w: the broker at %s is not ready: %v", err, address, why)
			}
		}
	}
	if len(addresses) > 0 {
		c.Client, err = newClient(addresses)
	}
	return err
}

// lists also checks the cluster id, in case another process has taken the port.
func (c *Cluster) lists(ctx context.Context, address string) error {
	client, err := newClient([]string{address}, kgo.RequestRetries(0))
	if err != nil {
		return err
	}
	defer client.Close()
	switch res, err := kmsg.NewPtrMetadataRequest().RequestWith(ctx, client); {
	case err != nil:
		return err
	case res.ClusterID == nil || *res.ClusterID != c.id:
		return errors.New("it belongs to another cluster")
	case len(res.Brokers) != len(c.Addresses()):
		return fmt.Errorf("it lists %d brokers", len(res.Brokers))
	}
	return nil
}

// NewClient returns another client of the running brokers.
func (c *Cluster) NewClient(opts ...kgo.Opt) (*kgo.Client, error) {
	if c.Client == nil { // kgo would fall back to localhost:9092
		return nil, fmt.Errorf("no broker of %s is running", c.Name)
	}
	return newClient(c.Addresses(), opts...)
}

// newClient uses the requests of Kafka 3.0, which name topics and have the first transaction protocol.
func newClient(addresses []string, opts ...kgo.Opt) (*kgo.Client, error) {
	return kgo.NewClient(append(opts, kgo.SeedBrokers(addresses...), kgo.MaxVersions(kversion.V3_0_0()), kgo.DisableClientMetrics(),
		kgo.MetadataMinAge(200*time.Millisecond), kgo.RetryTimeout(10*time.Second))...)
}

// Up reports whether a broker is free of faults.
func (c *Cluster) Up(broker int) bool { return !c.nodes[broker].down && !c.nodes[broker].paused }

// Addresses returns the client listeners of the running brokers.
func (c *Cluster) Addresses() (list []string) {
	for _, n := range c.nodes[:c.Brokers] {
		if c.Up(n.id) {
			list = append(list, n.address)
		}
	}
	return list
}

// SecureAddress returns a broker's SECURE listener.
func (c *Cluster) SecureAddress(broker int) string { return c.nodes[broker].secure }

// LogDir returns a broker's log directory.
func (c *Cluster) LogDir(broker int) string { return filepath.Join(c.nodes[broker].dir, "data") }

var versionLine = regexp.MustCompile(`Kafka (?:version|commitId): (\S+)`)

// Version returns the version and commit that the brokers logged.
func (c *Cluster) Version() string {
	var words []string
	for _, match := range versionLine.FindAllSubmatch(c.nodes[0].log(), 2) {
		words = append(words, string(match[1]))
	}
	return strings.Join(words, " ")
}

func (c *Cluster) closeClient() {
	if c.Client != nil {
		c.Client.Close()
		c.Client = nil
	}
}

// Close kills the nodes and waits for them. It leaves their files.
func (c *Cluster) Close() {
	c.closeClient()
	for _, n := range c.nodes {
		n.kill()
	}
	for _, proxies := range c.proxies {
		for _, p := range proxies {
			p.stop()
		}
	}
}

// Sleep waits for d, or returns the error of ctx.
func Sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return ctx.Err()
}
