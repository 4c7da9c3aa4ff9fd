package format

import (
	"slices"
	"strconv"
	"strings"

	"mirrorsim/model/setting"
)

// Topic is a topic of one cluster:
//
//	topic orders on A partitions=1 replicas=2
//	topic orders on B partitions=1 replicas=2 min-isr=2 id-of=A assign=b1,b0
//	topic logs on A partitions=1 replicas=2 unclean mirror-unclean remote-storage
//	topic users on A partitions=1 replicas=2 cleanup.policy=compact segment.ms=3600000
//	topic later on A partitions=1 replicas=2 absent
//	topic __mirror_state on B partitions=2 replicas=1 assign=b2
//	topic __transaction_state on A partitions=1 replicas=1
//	topic __consumer_offsets on B partitions=1 replicas=1
//
// The topics whose names begin with two underscores say what an internal topic is like when the cluster makes it.
type Topic struct {
	Pos
	Name       string
	On         string   // the cluster
	Partitions int      // 1 to 1000
	Replicas   int      // 1 to the cluster's brokers
	MinISR     int      // 0: the default of MinInSync
	IDOf       string   // the cluster whose topic of this name has the same topic id; empty: an id of its own
	Assign     []string // the brokers of every partition, the preferred leader first; empty: see Brokers

	Unclean       bool // unclean.leader.election.enable
	MirrorUnclean bool // mirror.unclean.leader.election.enable
	RemoteStorage bool // remote.storage.enable
	Absent        bool // it does not exist when the run begins

	// Configs has the dynamic configs that the topic is created with, by Kafka's names. They override MinISR and the flags.
	Configs map[string]string
}

const maxPartitions = 1000

// maxTotalReplicas bounds the memory that a run needs to start.
const maxTotalReplicas = 5_000_000

// MinInSync is min.insync.replicas: as written, or 2 at three replicas and more, else 1. For __transaction_state it is
// transaction.state.log.min.isr, which is 2 at two replicas as well.
func (t *Topic) MinInSync() int {
	switch {
	case t.MinISR > 0:
		return t.MinISR
	case t.Replicas >= 3, t.Replicas == 2 && t.Name == TransactionTopic:
		return 2
	}
	return 1
}

// Brokers are the replicas of a partition in assignment order, as indexes into the cluster's brokers: those of Assign,
// or Replicas brokers in a row from the one whose index is the partition's, going round.
func (t *Topic) Brokers(c *Cluster, partition int) []int {
	brokers := numbered(t.Replicas, func(b int) int { return (partition + b) % c.Brokers })
	for i, name := range t.Assign {
		brokers[i] = c.broker(name)
	}
	return brokers
}

// broker is the index of the broker of that name, -1 if the cluster has none.
func (c *Cluster) broker(name string) int {
	for b := range c.Brokers {
		if c.Node(b) == name {
			return b
		}
	}
	return -1
}

func parseTopic(l *line) {
	t := Topic{Name: l.name("a name for the topic")}
	if l.err == nil && strings.HasPrefix(t.Name, "__") && !Internal(t.Name) {
		l.fail(t.Name, "names that begin with __ are for internal topics", "another name", StateTopic, TransactionTopic, GroupTopic)
	}
	if t.Name == "in" || t.Name == "on" {
		l.fail(t.Name, "this keyword cannot be a topic name", "another name")
	}
	l.keyword("on")
	c := l.cluster()
	t.On, t.Configs = c.Name, l.takeConfigs()
	l.options("topic",
		numberOption(l, "partitions", &t.Partitions, 1, maxPartitions),
		option{"replicas=N", func(word, value string) {
			if t.Replicas = int(l.number(word, value, 1, maxBrokers)); t.Replicas > c.Brokers {
				l.fail(word, "more replicas than brokers in cluster "+c.Name, "replicas=1 to replicas="+strconv.Itoa(c.Brokers))
			}
		}},
		numberOption(l, "min-isr", &t.MinISR, 1, maxBrokers),
		option{"id-of=CLUSTER", func(word, value string) {
			if t.IDOf = value; l.p.s.topic(value, t.Name) == nil || value == t.On {
				l.fail(word, "there is no topic "+t.Name+" on this cluster above", l.p.s.clustersWith(t.Name)...)
			}
		}},
		option{"assign=BROKER,BROKER", func(word, value string) { t.Assign = l.distinctBrokers(c, word, value) }},
		flagOption("unclean", &t.Unclean),
		flagOption("mirror-unclean", &t.MirrorUnclean),
		flagOption("remote-storage", &t.RemoteStorage),
		flagOption("absent", &t.Absent))
	l.checkTopic(&t, c)
	if !t.Absent && l.err == nil {
		if l.p.replicas += t.Partitions * t.Replicas; l.p.replicas > maxTotalReplicas {
			l.fail(t.Name, "the scenario has too many partition replicas", "at most "+itoa(maxTotalReplicas))
		}
	}
	t.Pos = l.p.pos()
	l.p.s.Topics = append(l.p.s.Topics, t)
}

// distinctBrokers reads a comma-separated list of brokers of c, which is the value of word.
func (l *line) distinctBrokers(c *Cluster, word, value string) []string {
	names := strings.Split(value, ",")
	for i, name := range names {
		if c.broker(name) < 0 || slices.Contains(names[:i], name) {
			l.fail(word, "expected distinct brokers of cluster "+c.Name, c.brokers()...)
		}
	}
	return names
}

func (l *line) checkTopic(t *Topic, c *Cluster) {
	switch {
	case l.err != nil:
	case l.p.s.topic(t.On, t.Name) != nil:
		l.fail(t.Name, "duplicate topic on cluster "+t.On)
	case t.Partitions == 0:
		l.fail("", "the number of partitions is missing", "partitions=N")
	case t.Replicas == 0:
		l.fail("", "the number of replicas is missing", "replicas=N")
	case t.MinISR > t.Replicas:
		l.fail("min-isr", "min-isr is above the number of replicas", "min-isr=1 to min-isr="+strconv.Itoa(t.Replicas))
	case len(t.Assign) > 0 && len(t.Assign) != t.Replicas:
		l.fail("assign="+strings.Join(t.Assign, ","), "assign must list one broker per replica",
			"assign="+strings.Join(c.brokers()[:t.Replicas], ","))
	case Internal(t.Name) && t.IDOf != "":
		l.fail("id-of="+t.IDOf, "an internal topic cannot share a topic id")
	case Internal(t.Name) && len(t.Configs) > 0:
		l.fail(t.Name, "an internal topic cannot have configs")
	case Internal(t.Name) && t.Absent:
		l.fail("absent", "an internal topic cannot be absent")
	case Internal(t.Name) && (t.MirrorUnclean || t.RemoteStorage):
		l.fail(t.Name, "an internal topic cannot use mirroring or tiered storage options")
	}
}

func (t *Topic) appendText(dst []byte) []byte {
	dst = append(dst, "topic "+t.Name+" on "+t.On...)
	dst = appendOption(dst, "partitions", t.Partitions)
	dst = appendOption(dst, "replicas", t.Replicas)
	dst = appendUnless(dst, "min-isr", t.MinISR, 0)
	dst = appendValue(dst, " id-of=", t.IDOf)
	dst = appendList(dst, "assign", t.Assign)
	dst = appendFlag(dst, " unclean", t.Unclean)
	dst = appendFlag(dst, " mirror-unclean", t.MirrorUnclean)
	dst = appendFlag(dst, " remote-storage", t.RemoteStorage)
	return t.appendConfigs(appendFlag(dst, " absent", t.Absent))
}

// InternalTopic is an internal topic of a cluster: as its topic statement says, otherwise with as many partitions as the
// setting for it says and one replica on each broker, at most three.
func (s *Scenario) InternalTopic(name, cluster string, c *setting.Settings) Topic {
	if t := s.topic(cluster, name); t != nil {
		return *t
	}
	t := Topic{Name: name, On: cluster, Partitions: int(c.StatePartitions)}
	switch name {
	case TransactionTopic:
		t.Partitions = int(c.TxnPartitions)
	case GroupTopic:
		t.Partitions = int(c.GroupPartitions)
	}
	if c := s.cluster(cluster); c != nil {
		t.Replicas = min(c.Brokers, 3)
	}
	return t
}
