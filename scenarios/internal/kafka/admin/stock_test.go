//go:build unix

package admin_test

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/internal/kafka/admin"
	"mirrorsim/scenarios/internal/kafka/cluster"
	"mirrorsim/scenarios/internal/kafka/logdir"
	"mirrorsim/scenarios/plan"
)

const password = "hunter2"

// stock is a secured source with two brokers, and a plaintext cluster with the same topic names in place of a mirror.
type stock struct {
	*testing.T
	source, mirror *cluster.Cluster
	admin          *kadm.Client
	keys           string // the properties for TLS with a client certificate
}

func (s *stock) check(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

// eventually retries, since brokers learn of users, ACLs and leaders some time after the controller.
func (s *stock) eventually(try func() error) {
	s.Helper()
	ctx, cancel := context.WithTimeout(s.Context(), 3*time.Minute)
	defer cancel()
	for err := try(); err != nil; err = try() {
		if cluster.Sleep(ctx, time.Second) != nil {
			s.Fatal(err)
		}
	}
}

func startStock(t *testing.T) *stock {
	s := &stock{T: t}
	kafka, err := cluster.Find(testenv.StockKafka(t))
	s.check(err)
	ca, err := os.ReadFile("testdata/ca.pem")
	s.check(err)
	certificate, key := admin.Certificate("127.0.0.1")
	config := map[string]string{"ssl.keystore.type": "PEM", "ssl.keystore.location": admin.WriteFile(t, "key.pem", key+certificate),
		"ssl.truststore.type": "PEM", "ssl.truststore.location": admin.WriteFile(t, "trust.pem", certificate+string(ca))}
	trust := filepath.Join(t.TempDir(), "trust.jks")
	brokerFile := admin.WriteFile(t, "broker.pem", certificate)
	keytool := exec.CommandContext(t.Context(), "keytool", "-importcert", "-noprompt",
		"-storetype", "JKS", "-keystore", trust, "-storepass", password, "-file", brokerFile)
	s.check(keytool.Run())
	s.keys = fmt.Sprintf("ssl.truststore.location=%s\nssl.truststore.password=%s\n"+
		"ssl.keystore.location=testdata/both.jks\nssl.keystore.password=%[2]s\nssl.key.password=%[2]s-key\n", trust, password)
	const listener, security = "listener.name.secure.", "org.apache.kafka.common.security."
	config[listener+"ssl.client.auth"], config[listener+"sasl.enabled.mechanisms"] = "required", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512"
	config[listener+"plain.sasl.jaas.config"] = security + `plain.PlainLoginModule required user_guest="` + password + `";`
	config[listener+"scram-sha-256.sasl.jaas.config"] = security + "scram.ScramLoginModule required;"
	config[listener+"scram-sha-512.sasl.jaas.config"] = security + "scram.ScramLoginModule required;"
	config["authorizer.class.name"], config["super.users"] = "org.apache.kafka.metadata.authorizer.StandardAuthorizer", "User:ANONYMOUS"
	config["offsets.topic.num.partitions"], config["transaction.state.log.num.partitions"] = "1", "1"
	config["share.coordinator.state.topic.num.partitions"], config["share.coordinator.state.topic.replication.factor"] = "1", "1"
	config["share.coordinator.state.topic.min.isr"] = "1"
	s.source, err = cluster.Start(t.Context(), kafka, t.TempDir(), cluster.Spec{Name: "source", Brokers: 2, Secure: true, Config: config})
	s.check(err)
	t.Cleanup(s.source.Close)
	s.mirror, err = cluster.Start(t.Context(), kafka, t.TempDir(), cluster.Spec{Name: "mirror", Brokers: 1})
	s.check(err)
	t.Cleanup(s.mirror.Close)
	s.admin = kadm.NewClient(s.source.Client)
	return s
}

func (s *stock) createTopic(name string, replicas ...int32) {
	for c, replicas := range map[*cluster.Cluster][]int32{s.source: replicas, s.mirror: {0}} {
		request := kmsg.NewPtrCreateTopicsRequest()
		request.Topics = []kmsg.CreateTopicsRequestTopic{{Topic: name, NumPartitions: -1, ReplicationFactor: -1,
			ReplicaAssignment: []kmsg.CreateTopicsRequestTopicReplicaAssignment{{Replicas: replicas}}}}
		_, err := request.RequestWith(s.Context(), c.Client)
		s.check(err)
	}
}

// grantAccess gives the user ops the ACLs that the manual lists, and the user guest one topic.
func (s *stock) grantAccess() {
	for _, mechanism := range []kadm.ScramMechanism{kadm.ScramSha256, kadm.ScramSha512} {
		users := []kadm.UpsertSCRAM{{User: "ops", Mechanism: mechanism, Iterations: 4096, Password: password}}
		_, err := s.admin.AlterUserSCRAMs(s.Context(), nil, users)
		s.check(err)
	}
	for _, acl := range []*kadm.ACLBuilder{
		kadm.NewACLs().Allow("User:ops").Clusters().Groups("*").Operations(kadm.OpDescribe),
		kadm.NewACLs().Allow("User:ops").Topics("*").Operations(kadm.OpRead, kadm.OpDescribeConfigs),
		kadm.NewACLs().Allow("User:guest").Topics("orders").Operations(kadm.OpDescribe),
	} {
		_, err := s.admin.CreateACLs(s.Context(), acl.ResourcePatternType(kadm.ACLPatternLiteral))
		s.check(err)
	}
}

// produce leaves a transaction open if the options have a transactional id.
func (s *stock) produce(topic string, n int, opts ...kgo.Opt) {
	allOpts := append(opts, kgo.SeedBrokers(s.source.Addresses()...), kgo.DefaultProduceTopic(topic), kgo.UnknownTopicRetries(-1))
	client, err := kgo.NewClient(allOpts...)
	s.check(err)
	defer client.Close()
	if opts != nil {
		s.check(client.BeginTransaction())
	}
	for range n {
		s.check(client.ProduceSync(s.Context(), kgo.StringRecord("x")).FirstErr())
	}
}

func (s *stock) importAs(mechanism, user, password string) (*plan.ImportReport, error) {
	text := fmt.Sprintf("security.protocol=SASL_SSL\nsasl.mechanism=%s\nsasl.jaas.config=M required username=%q password=%q;\n",
		mechanism, user, password)
	return plan.ImportContext(s.Context(), plan.ImportOptions{State: "MIRRORING", Sample: time.Millisecond,
		SourceBootstrap: s.source.SecureAddress(0) + "," + s.source.SecureAddress(1), MirrorBootstrap: s.mirror.Addresses()[0],
		SourceConfig: admin.WriteFile(s.T, "client.properties", text+s.keys)})
}

// expect imports until the plan has each text, and lacks those that start with "!".
func (s *stock) expect(mechanism, user string, texts ...string) {
	s.Helper()
	s.eventually(func() error {
		r, err := s.importAs(mechanism, user, password)
		if err != nil {
			return err
		}
		for _, text := range append(texts, "!"+password) {
			if text, absent := strings.CutPrefix(text, "!"); strings.Contains(r.Plan, text) == absent {
				return fmt.Errorf("%q is wrong in:\n%s", text, r.Plan)
			}
		}
		return nil
	})
}

// refusesWrongListeners connects to ports of the running source with settings that do not fit them.
func (s *stock) refusesWrongListeners() {
	properties, err := os.ReadFile(filepath.Join(s.source.LogDir(0), "..", "server.properties"))
	s.check(err)
	controller := regexp.MustCompile(`controller.quorum.voters=\d+@(.*)`).FindSubmatch(properties)[1]
	withTLS := admin.WriteFile(s.T, "tls.properties", "security.protocol=SSL\n"+s.keys)
	for name, c := range map[string]struct{ address, config string }{
		"a controller":            {string(controller), ""},
		"plaintext to a TLS port": {s.source.SecureAddress(0), ""},
		"no SASL login":           {s.source.SecureAddress(0), withTLS},
		"TLS to a plaintext port": {s.source.Addresses()[0], withTLS},
	} {
		_, err := plan.Import(plan.ImportOptions{SourceBootstrap: c.address, SourceConfig: c.config, MirrorBootstrap: s.mirror.Addresses()[0]})
		if s.Logf("%s: %v", name, err); err == nil || !strings.Contains(err.Error(), "accepted the connection") {
			s.Errorf("%s: %v", name, err)
		}
	}
}

// leaveShareGroup joins a share group that subscribes to orders, and leaves it.
func (s *stock) leaveShareGroup(name string) {
	versions := kversion.V3_9_0()
	versions.SetMaxKeyVersion(kmsg.ShareGroupHeartbeat.Int16(), 1)
	client, err := kgo.NewClient(kgo.SeedBrokers(s.source.Addresses()...), kgo.MaxVersions(versions))
	s.check(err)
	defer client.Close()
	for _, epoch := range []int32{0, -1} {
		s.eventually(func() error {
			request := kmsg.NewPtrShareGroupHeartbeatRequest()
			request.GroupID, request.MemberID, request.MemberEpoch, request.SubscribedTopicNames = name, "member", epoch, []string{"orders"}
			coordinator := kadm.NewClient(client).FindGroupCoordinators(s.Context(), name)[name]
			reply, err := request.RequestWith(s.Context(), client.Broker(int(coordinator.NodeID)))
			if err != nil {
				return err
			}
			return kerr.ErrorForCode(reply.ErrorCode)
		})
	}
}

func TestImportFromStockKafka(t *testing.T) {
	s := startStock(t)
	s.createTopic("orders", 0, 1)
	s.createTopic("payments", 1)
	s.createTopic("solo", 0)
	s.grantAccess()
	s.produce("orders", 5)
	s.expect("SCRAM-SHA-256", "ops",
		"end: 5, epochs: {0: 0}", "groups: {}", "producers: {}", "source: {}", "!could not be read", "!transactional")
	for _, c := range []*cluster.Cluster{s.source, s.mirror} {
		topics, err := kadm.NewClient(c.Client).ListTopicsWithInternal(t.Context())
		if !slices.Equal(topics.Names(), []string{"orders", "payments", "solo"}) {
			t.Errorf("after an import, %s has the topics %v (%v)", c.Name, topics.Names(), err)
		}
	}
	_, err := s.importAs("SCRAM-SHA-512", "ops", "wrong-"+password)
	if err == nil || !strings.Contains(err.Error(), "SASL_AUTHENTICATION_FAILED") || strings.Contains(err.Error(), password) {
		t.Errorf("with a wrong password: %v", err)
	}

	s.refusesWrongListeners()

	s.produce("payments", 2)
	s.produce("payments", 3, kgo.TransactionalID("open"), kgo.TransactionTimeout(15*time.Minute))
	s.eventually(func() error {
		return s.admin.CommitAllOffsets(t.Context(), "billing", kadm.Offsets{"orders": {0: {Topic: "orders", At: 4}}})
	})
	s.expect("PLAIN", "guest",
		"ACLs may hide topics and groups",
		"orders: on the source, topic configs could not be read (TOPIC_AUTHORIZATION_FAILED)",
		"end: 5, epochs: {0: 0}", "source: unknown", "!billing")

	s.leaveShareGroup("queue")
	s.expect("SCRAM-SHA-256", "ops", "queue: on the source, this share group may have read", "!could not be read")

	s.check(s.source.Crash(t.Context(), 0))
	s.produce("orders", 2)
	epochs, err := logdir.ReadEpochs(filepath.Join(s.source.LogDir(1), "orders-0", "leader-epoch-checkpoint"))
	if err != nil || len(epochs) != 2 {
		t.Fatal(epochs, err)
	}
	s.expect("SCRAM-SHA-512", "ops", "source: {down: [0]}", "log-start: unknown, end: unknown", "!could not be read",
		"replicas: [0], isr: [], elr: [0],", "!eligible replicas are missing",
		fmt.Sprintf("isr: [1], leader-epoch: %d, log-start: 0, end: 7, epochs: {0: 0, %[1]d: %d}", epochs[1].Epoch, epochs[1].Start),
		"transactional: true", "end: 5, last-stable-offset: 2", "0: {source: {offset: 4, epoch: 0}, mirror: none}")

	s.source.Close()
	s.expect("SCRAM-SHA-512", "ops", "source: {down: all}", "no broker answered", "source: unknown")
	s.mirror.Close()
	if _, err := s.importAs("PLAIN", "guest", password); err == nil || !strings.Contains(err.Error(), "--mirror-bootstrap") {
		t.Errorf("with a dead mirror: %v", err)
	}
}
