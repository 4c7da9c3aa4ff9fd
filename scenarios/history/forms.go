package history

import (
	"bytes"
	"fmt"
	"math"
	"math/bits"
	"slices"
	"strconv"
	"strings"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"mirrorsim/checkers/spell"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// maxTime bounds times and durations, so that the checkers can add them.
const maxTime = 1 << 60

// form is how the value of a field is written.
type form struct {
	accepts string // for the page
	// put appends v; false: the form has no text for it.
	put func(dst []byte, n *names, v int64) ([]byte, bool)
	// take reads a value; a refusal says what is wrong and what would be accepted.
	take func(raw jsontext.Value, n *names) (int64, *refusal)
}

// refusal says why a value is not accepted.
type refusal struct {
	message string
	want    []string
}

func refuse(message string, want ...string) *refusal { return &refusal{message, want} }

// text is a JSON string without its quotes; good until the next one.
func (n *names) text(raw jsontext.Value) ([]byte, bool) {
	if raw.Kind() != '"' {
		return nil, false
	}
	var err error
	n.scratch, err = jsontext.AppendUnquote(n.scratch[:0], raw)
	return n.scratch, err == nil
}

// quoted appends a JSON string.
func quoted(dst []byte, s string) []byte {
	dst, err := jsontext.AppendQuote(dst, s)
	if err != nil {
		panic(err) // only of text that is not UTF-8, which is replaced
	}
	return dst
}

// number is a whole number from least to most.
func number(least, most int64) form {
	accepts := fmt.Sprintf("a whole number from %d to %d", least, most)
	isWide := !isExact(least) || !isExact(most)
	if isWide {
		accepts += ", " + wideHint
	}
	return form{accepts,
		func(dst []byte, _ *names, v int64) ([]byte, bool) {
			return appendWide(dst, v), v >= least && v <= most
		},
		func(raw jsontext.Value, _ *names) (int64, *refusal) {
			v, ok := parseWide(raw)
			if !ok || v < least || v > most || raw.Kind() == '"' && !isWide {
				return 0, refuse("invalid number", accepts)
			}
			return v, nil
		}}
}

// The numbers of histories. Below 0 there is only -1, for none.
var (
	offset   = number(0, math.MaxInt64)
	duration = number(0, maxTime)
)

// literals is one of a few JSON literals. values has the number that each of them stands for.
func literals(accepts, message string, texts []string, values ...int64) form {
	return form{accepts,
		func(dst []byte, _ *names, v int64) ([]byte, bool) {
			i := slices.Index(values, v)
			return append(dst, texts[max(i, 0)]...), i >= 0
		},
		func(raw jsontext.Value, _ *names) (int64, *refusal) {
			if i := slices.Index(texts, string(raw)); i >= 0 {
				return values[i], nil
			}
			return 0, refuse(message, texts...)
		}}
}

// The forms whose values are not numbers in a slot. The reader and the writer handle them.
var (
	wholeBatch  = form{accepts: "a batch"}
	configValue = form{accepts: "a value of the config, as a string"}
)

// flag is true or false.
var flag = literals("true or false", "not a boolean", []string{"true", "false"}, 1, 0)

// wordsOf is one word of a list; an empty one is never taken.
func wordsOf(list []string) form {
	numbers, want := map[string]int64{}, []string{}
	for i, w := range list {
		if w != "" {
			numbers[w] = int64(i)
			want = append(want, w)
		}
	}
	return form{strings.Join(want, ", "),
		func(dst []byte, _ *names, v int64) ([]byte, bool) {
			if v < 0 || v >= int64(len(list)) || list[v] == "" {
				return dst, false
			}
			return quoted(dst, list[v]), true
		},
		func(raw jsontext.Value, n *names) (int64, *refusal) {
			return found(raw, n, numbers, "unknown value", func() []string { return want })
		}}
}

// setOf is a list of the members whose bits are set.
func setOf(accepts string, member form) form {
	return form{accepts,
		func(dst []byte, n *names, v int64) (_ []byte, ok bool) {
			dst, ok = append(dst, '['), true
			for rest := uint64(v); rest != 0 && ok; rest &= rest - 1 {
				dst, ok = member.put(comma(dst, '['), n, int64(bits.TrailingZeros64(rest)))
			}
			return append(dst, ']'), ok
		},
		func(raw jsontext.Value, n *names) (v int64, bad *refusal) {
			if !each(raw, func(x jsontext.Value) bool {
				bit, wrong := member.take(x, n)
				v, bad = v|1<<bit, wrong
				return bad == nil
			}) && bad == nil {
				bad = refuse("not a list", accepts)
			}
			return v, bad
		}}
}

// flags are the words of the bits that are set.
var flags = setOf("a list of "+strings.Join(flagWords, ", "), wordsOf(flagWords))

// comma appends a comma unless dst ends with the bracket that opens the list.
func comma(dst []byte, open byte) []byte {
	if dst[len(dst)-1] == open {
		return dst
	}
	return append(dst, ',')
}

// each gives the values of a JSON list; it is false when raw is no list, or when a value is refused.
func each(raw jsontext.Value, take func(jsontext.Value) bool) bool {
	var list []jsontext.Value
	if raw.Kind() != '[' || json.Unmarshal(raw, &list) != nil {
		return false
	}
	return !slices.ContainsFunc(list, func(x jsontext.Value) bool { return !take(x) })
}

// digest is a hash of 64 bits.
var digest = form{hexadecimal,
	func(dst []byte, _ *names, v int64) ([]byte, bool) {
		return fmt.Appendf(dst, `"%016x"`, uint64(v)), true
	},
	func(raw jsontext.Value, n *names) (int64, *refusal) {
		word, ok := n.text(raw)
		v, err := strconv.ParseUint(string(word), 16, 64)
		if !ok || err != nil || len(word) != 16 {
			return 0, refuse("not a digest", hexadecimal)
		}
		return int64(v), nil
	}}

const hexadecimal = "a string of 16 hexadecimal digits"

// acks is the acks of a produce request; the model keeps it in eight bits.
var acks = literals("-1 (all), 0, 1", "invalid acks value", []string{"-1", "0", "1"}, math.MaxUint8, 0, 1)

// found is the id that a name stands for.
func found[T ~uint8 | ~uint16 | int64](raw jsontext.Value, n *names, in map[string]T, message string, all func() []string) (int64,
	*refusal) {
	if word, ok := n.text(raw); ok {
		if v, ok := in[string(word)]; ok {
			return int64(v), nil
		}
	}
	return 0, refuse(message, all()...)
}

// node is a node of one of the roles.
func node(accepts string, may ...Role) form {
	is := func(n *names, v int64) bool {
		return v >= 0 && v < int64(len(n.role)) && slices.Contains(may, n.role[v])
	}
	return form{accepts,
		func(dst []byte, n *names, v int64) ([]byte, bool) {
			return quoted(dst, n.of.Node(id.Node(v))), is(n, v)
		},
		func(raw jsontext.Value, n *names) (int64, *refusal) {
			word, isText := n.text(raw)
			if v, ok := n.nodes[string(word)]; isText && ok && is(n, int64(v)) {
				return int64(v), nil
			}
			var list []string
			for i, name := range n.of.Nodes {
				if is(n, int64(i)) {
					list = append(list, name)
				}
			}
			return 0, refuse("unknown node, or one with the wrong role", some(list)...)
		}}
}

var (
	anyNode    = node("a node", Broker, MetadataLog, Controller, Client, Admin)
	broker     = node("a broker", Broker)
	controller = node("a controller", Controller)
	client     = node("a client", Client)
	fetcher    = node("a broker, client or admin", Broker, Client, Admin)
)

// brokers is a set of brokers.
var brokers = setOf("a list of brokers", broker)

var cluster = form{"a cluster",
	func(dst []byte, n *names, v int64) ([]byte, bool) {
		return quoted(dst, n.of.Cluster(id.Cluster(v))), v < int64(len(n.of.Clusters))
	},
	func(raw jsontext.Value, n *names) (int64, *refusal) {
		return found(raw, n, n.clusters, "not a cluster", func() []string { return n.of.Clusters })
	}}

var mirror = form{"a mirror",
	func(dst []byte, n *names, v int64) ([]byte, bool) {
		return quoted(dst, n.of.Mirror(id.Mirror(v))), v > 0 && v < int64(len(n.of.Mirrors))
	},
	func(raw jsontext.Value, n *names) (int64, *refusal) {
		return found(raw, n, n.mirrors, "not a mirror", func() []string { return some(n.of.Mirrors[1:]) })
	}}

// topic is a topic of the header, as the word of its partition 0.
var topic = form{"a topic, by its id in the header",
	func(dst []byte, n *names, v int64) ([]byte, bool) {
		name, ok := n.topicIDs[id.Topic(v>>16)]
		return quoted(dst, name), ok && v&0xffff == 0
	},
	func(raw jsontext.Value, n *names) (int64, *refusal) {
		v, bad := found(raw, n, n.topics, "not a topic", n.topicNames)
		return v << 16, bad
	}}

// bareTopic is a topic in a slot that holds no partition.
var bareTopic = form{topic.accepts,
	func(dst []byte, n *names, v int64) ([]byte, bool) { return topic.put(dst, n, v<<16) },
	func(raw jsontext.Value, n *names) (int64, *refusal) {
		return found(raw, n, n.topics, "not a topic", n.topicNames)
	}}

// partition is a partition that the topic has had by then.
var partition = form{"a partition: the id of its topic, a hyphen and the index",
	func(dst []byte, n *names, v int64) ([]byte, bool) {
		name, ok := n.topicIDs[id.Topic(v>>16)]
		dst = quoted(dst, name)
		dst[len(dst)-1] = '-' // in the place of the closing quote
		return append(strconv.AppendInt(dst, v&0xffff, 10), '"'), ok
	},
	func(raw jsontext.Value, n *names) (int64, *refusal) { return takePartition(raw, n, true) }}

// clientPartition is a partition that a client names. It need not exist yet.
var clientPartition = form{partition.accepts, partition.put,
	func(raw jsontext.Value, n *names) (int64, *refusal) { return takePartition(raw, n, false) }}

func takePartition(raw jsontext.Value, n *names, mustExist bool) (int64, *refusal) {
	word, ok := n.text(raw)
	cut := bytes.LastIndexByte(word, '-')
	if !ok || cut < 0 {
		return 0, refuse("not a partition", "the topic's id, a hyphen and the index, such as orders-0")
	}
	t, ok := n.topics[string(word[:cut])]
	if !ok {
		return 0, refuse("the partition's topic is not in the header", n.topicNames()...)
	}
	i, err := strconv.ParseUint(string(word[cut+1:]), 10, 16)
	switch had := n.partitions[t]; {
	case err == nil && !mustExist:
	case had == 0:
		return 0, refuse("the partition's topic has not been created", "a topic-created before it")
	case err != nil || int64(i) >= had:
		message := fmt.Sprintf("the topic has had %s so far", spell.Several(had, "partition", "partitions"))
		return 0, refuse(message, fmt.Sprintf("an index from 0 to %d", had-1))
	}
	return int64(id.Partition{Topic: t, Index: uint16(i)}.Word()), nil
}

var acl = form{aclForm,
	func(dst []byte, n *names, v int64) ([]byte, bool) {
		text, ok := n.of.Acls[uint64(v)]
		return quoted(dst, text), ok
	},
	func(raw jsontext.Value, n *names) (int64, *refusal) {
		text, _ := n.text(raw)
		word, ok := n.acl(string(text))
		if !ok {
			return 0, refuse("not an ACL binding", aclForm)
		}
		return int64(word), nil
	}}

// configValue is the value of a config, which stands in the event already.
func putConfig(dst []byte, e *event.Event) []byte {
	return quoted(dst, record.ConfigText(record.ConfigKey(e.To), e.Offset))
}

func takeConfig(raw jsontext.Value, n *names, e *event.Event) *refusal {
	text, ok := n.text(raw)
	v, takes := record.ParseConfig(record.ConfigKey(e.To), string(text))
	if !ok || !takes {
		return refuse("not a value of "+record.ConfigKey(e.To).String(), "a string: "+record.ConfigForm(record.ConfigKey(e.To)))
	}
	e.From, e.Offset = 1, v.Number
	return nil
}
