package inspect

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"mirrorsim/model/id"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim"
)

// A message is printed field by field, so a new field shows without a change here. A field that is zero is left out, unless it is
// an offset or an epoch. Both lists have field names, with or without their type.
var (
	hiddenFields = strings.Fields(`Correlation Client Admin MaxWait Tail BrokerEpoch CreatedAt SourceCreatedAt Life Aligned Cause Kind
		Action Trace Replica MetadataOffset Name FetchResponse.FetchOffset MetadataFetchResponse.Base MetadataFetchResponse.Controller
		MetadataFetchResponse.ControllerEpoch MetadataResponse.Brokers MetadataResponse.Cluster DescribeConfigsResponse.Offset
		DescribeAclsResponse.Offset DescribeTopicPartitionsResponse.Offset BrokerHeartbeatRequest.Incarnation
		HeartbeatRequest.Group HeartbeatRequest.Member HeartbeatRequest.Generation HeartbeatResponse.Group
		OffsetFetchResponse.CoordinatorEpoch SourceVersion.Epoch MetadataFetchRequest.ControllerEpoch`)
	optionalFields = strings.Fields(`SourceEpoch JoiningEpoch PartitionEpoch`)
)

// labels name the fields that Kafka does not have, where the name in the model would say nothing to a reader.
var labels = map[string]string{"Agreed": "alignmentConfirmed", "Cut": "leaderTruncations", "Number": "adminRequest"}

// requestsPerIncarnation is where an admin's request numbers begin: the bits above count its restarts.
const requestsPerIncarnation = 1 << 20

// polls are sent again and again. One is idle if it says the same as the previous one on its link.
var polls = []wire.API{wire.Fetch, wire.MetadataFetch, wire.BrokerHeartbeat, wire.Heartbeat, wire.ListGroups, wire.DescribeConfigs,
	wire.DescribeAcls, wire.DescribeTopicPartitions}

// messageRow describes m. It leaves Idle to the caller.
func messageRow(run runner.View, m sim.Message) *Row {
	names := run.Layout().Names
	api, p := m.Body.API(), printer{names: names}
	name := names.Request(wire.MessageOf(m.Body).String())
	r := &Row{Kind: Message, At: m.At, Node: names.Node(m.From), To: names.Node(m.To), Name: name, Sent: &m.Sent, Delay: m.Late,
		Duplicate: m.Copy, Dropped: string(m.Lost), Text: p.fields(reflect.ValueOf(m.Body).Elem())}
	r.About = p.about
	switch request := api &^ 1; {
	case request == wire.Fetch:
		r.Internal = r.About[0].Internal()
	case request == wire.AppendMetadata, request == wire.ControllerHeartbeat,
		request == wire.MetadataFetch && int(m.To) >= run.Layout().Brokers:
		r.Internal = true
	}
	return r
}

// printer formats values with the scenario's names, and collects the partitions and topics that it has named.
type printer struct {
	names *id.Names
	about []Subject
}

func (p *printer) fields(v reflect.Value) string {
	var words []string
	for i := range v.NumField() {
		name, field := v.Type().Field(i).Name, v.Field(i)
		counts := (strings.HasSuffix(name, "Offset") || strings.HasSuffix(name, "Epoch") || name == "Base" || name == "HighWatermark" ||
			name == "ProducerID" || name == "State") && !slices.Contains(optionalFields, name)
		if slices.Contains(hiddenFields, name) || slices.Contains(hiddenFields, v.Type().Name()+"."+name) || !applies(v.Interface(), name) {
			continue
		}
		text, label := p.value(field), cmp.Or(labels[name], strings.ToLower(name[:1])+name[1:])
		if name == strings.ToUpper(name) {
			label = strings.ToLower(name)
		}
		if name == "Number" && field.Kind() == reflect.Uint32 {
			text = fmt.Sprint(field.Uint() % requestsPerIncarnation)
		}
		switch field.Interface().(type) {
		case id.Partition, id.Topic, wire.Code, record.MirrorState:
			words = append(words, text)
		case id.Node, id.Cluster, record.Desired, record.CommitOrigin:
			words = append(words, when(text != "-", label+"="+text))
		case bool:
			words = append(words, when(field.Bool(), label))
		default:
			words = append(words, when(counts || !field.IsZero() && text != "[]", label+"="+text))
		}
	}
	return strings.Join(slices.DeleteFunc(words, func(w string) bool { return w == "" }), " ")
}

// applies reports whether a field has a meaning in the given message or record.
func applies(x any, field string) bool {
	switch x := x.(type) {
	case wire.FetchResponse:
		if x.Code != wire.OK && x.Code != wire.OffsetOutOfRange {
			return field == "Partition" || field == "Code" || field == "LeaderEpoch"
		}
		return x.Diverging || !strings.HasPrefix(field, "Diverging")
	case record.MirrorState:
		ofLME := field == "Epoch" || field == "Offset"
		return ofLME == (x.Kind == record.LastMirroredEpochs) || field == "Partition" || field == "LeaderEpoch" || field == "Run"
	}
	return true
}

func (p *printer) value(v reflect.Value) string {
	switch x := v.Interface().(type) {
	case id.Partition:
		return p.note(x.Topic, SubjectOf(p.names, x))
	case id.Topic:
		return p.note(x, Subject{Topic: p.names.Topic(x)})
	case wire.TopicResult:
		return p.value(v.Field(0)) + ":" + x.Code.String()
	case id.Node:
		return p.names.Node(x)
	case id.Cluster:
		return p.names.Cluster(x)
	case id.Mirror:
		return p.names.Mirror(x)
	case id.Set:
		return fmt.Sprint((&narrate.Teller{Names: p.names}).Brokers(x))
	case wire.Code:
		return when(x != wire.OK, x.String())
	case record.State:
		return x.Name(p.names)
	case record.Group:
		return x.Name
	case record.CommitOrigin:
		return [...]string{
			record.CommitMember: "member",
			record.CommitMirror: "mirror",
			record.CommitAdmin:  "admin",
			record.CommitLower:  "leader",
		}[x]
	case record.MirrorState:
		return when(x.Partition.Topic != 0, when(x.Kind == record.LastMirroredEpochs, "LME")+"{"+p.fields(v)+"}")
	case []*record.Batch:
		return "[" + when(len(x) > 0, logText(x)) + "]"
	case *record.Batch:
		return batchText(x)
	case fmt.Stringer:
		return x.String()
	}
	return p.composite(v)
}

func (p *printer) composite(v reflect.Value) string {
	switch v.Kind() {
	case reflect.Interface: // a metadata record
		if r, ok := v.Interface().(*record.MirrorTopicRecord); ok && r.MirrorName != nil {
			return p.mirrorNameRecord(r)
		}
		return v.Elem().Elem().Type().Name() + p.value(v.Elem())
	case reflect.Pointer:
		if v.IsNil() {
			return ""
		}
		return p.value(v.Elem())
	case reflect.Struct:
		return "{" + p.fields(v) + "}"
	case reflect.Slice:
		const most = 4
		items := make([]string, v.Len())
		for i := range items {
			items[i] = p.value(v.Index(i))
		}
		if n := len(items) - most; n > 1 { // the newest matter most
			items = append([]string{fmt.Sprint(n, " more...")}, items[n:]...)
		}
		return "[" + strings.Join(items, " ") + "]"
	}
	return fmt.Sprint(v.Interface())
}

// mirrorNameRecord prints a desired state as the KIP texts store it. An empty value deletes the config.
func (p *printer) mirrorNameRecord(r *record.MirrorTopicRecord) string {
	text := p.value(reflect.ValueOf(r.Topic)) + " " + kip1279.MirrorNameConfig + "=" + *r.MirrorName
	return "ConfigRecord{" + text + when(r.Recovery > 0, fmt.Sprint(" recovery=", r.Recovery)) + "}"
}

func (p *printer) note(t id.Topic, s Subject) string {
	if t == 0 {
		return ""
	}
	p.about = append(p.about, s)
	return cmp.Or(s.Partition, s.Topic)
}

// batchText describes a batch that has no offsets yet.
func batchText(b *record.Batch) string {
	text := fmt.Sprint("records=", b.Size())
	if b.HasProducer() {
		text += fmt.Sprintf(" producerID=%d producerEpoch=%d baseSequence=%d", b.ProducerID, b.ProducerEpoch, b.BaseSequence)
	}
	return "{" + text + when(b.Transactional, " transactional") + "}"
}

func when(condition bool, text string) string {
	if condition {
		return text
	}
	return ""
}
