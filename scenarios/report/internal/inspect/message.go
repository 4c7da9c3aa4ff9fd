package inspect

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"

	"mirrorsim/model/id"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim"
)

// A message is printed field by field, so a new field shows without a change here. A field that is zero is left out, unless it is
// an offset or an epoch. The lists have field names, with or without their type.
var (
	hiddenFields = strings.Fields(`Correlation Client Admin MaxWait Tail BrokerEpoch CreatedAt SourceCreatedAt Life Aligned Cause Kind
		Action Trace Replica MetadataOffset Name FetchResponse.FetchOffset MetadataFetchResponse.Base MetadataFetchResponse.Controller
		MetadataFetchResponse.ControllerEpoch MetadataResponse.Brokers MetadataResponse.Cluster DescribeConfigsResponse.Offset
		DescribeAclsResponse.Offset DescribeTopicPartitionsResponse.Offset BrokerHeartbeatRequest.Incarnation
		HeartbeatRequest.Group HeartbeatRequest.Member HeartbeatRequest.Generation HeartbeatResponse.Group
		OffsetFetchResponse.CoordinatorEpoch SourceVersion.Epoch MetadataFetchRequest.ControllerEpoch AbandonedSync`)
	countingFields = strings.Fields(`Base HighWatermark ProducerID State`)
	optionalFields = strings.Fields(`SourceEpoch JoiningEpoch PartitionEpoch`)
)

// labels name the fields that Kafka does not have, where the name in the model would say nothing to a reader.
var labels = map[string]string{"Agreed": "alignmentConfirmed", "Cut": "leaderTruncations", "Number": "adminRequest"}

// requestsPerIncarnation is where an admin's request numbers begin: the bits above count its restarts.
const requestsPerIncarnation = 1 << 20

// messageRow describes m. It leaves Idle to the caller.
func messageRow(run runner.View, m sim.Message) *Row {
	names := run.Layout().Names
	p := printer{names: names}
	name := names.Request(wire.MessageOf(m.Body).String())
	r := &Row{Kind: Message, At: m.At, Node: names.Node(m.From), To: names.Node(m.To), Name: name, Sent: &m.Sent, Delay: m.Late,
		Duplicate: m.Copy, Dropped: string(m.Lost), Text: p.fields(reflect.ValueOf(m.Body).Elem())}
	r.About, r.Internal = p.about, isInternal(run, m)
	return r
}

// isInternal reports whether m replicates an internal topic or the metadata log.
func isInternal(run runner.View, m sim.Message) bool {
	switch body := m.Body.(type) {
	case *wire.FetchRequest:
		return format.Internal(run.Layout().Names.Topic(body.Partition.Topic))
	case *wire.FetchResponse:
		return format.Internal(run.Layout().Names.Topic(body.Partition.Topic))
	}
	api := m.Body.API() &^ 1
	return api == wire.AppendMetadata || api == wire.ControllerHeartbeat || api == wire.MetadataFetch && int(m.To) >= run.Layout().Brokers
}

// printer formats values with the scenario's names, and collects the partitions and topics that it has named.
type printer struct {
	names *id.Names
	about []Subject
}

// shownField is a field of a message or record that is not hidden.
type shownField struct {
	index       int
	name, label string
	showsZero   bool
}

// fieldsByType caches the result of shownFields.
var fieldsByType sync.Map

func shownFields(t reflect.Type) []shownField {
	if cached, ok := fieldsByType.Load(t); ok {
		return cached.([]shownField)
	}
	var fields []shownField
	for i := range t.NumField() {
		name := t.Field(i).Name
		if slices.Contains(hiddenFields, name) || slices.Contains(hiddenFields, t.Name()+"."+name) {
			continue
		}
		label := cmp.Or(labels[name], strings.ToLower(name[:1])+name[1:])
		if name == strings.ToUpper(name) {
			label = strings.ToLower(name)
		}
		counts := strings.HasSuffix(name, "Offset") || strings.HasSuffix(name, "Epoch") || slices.Contains(countingFields, name)
		fields = append(fields, shownField{i, name, label, counts && !slices.Contains(optionalFields, name)})
	}
	fieldsByType.Store(t, fields)
	return fields
}

func (p *printer) fields(v reflect.Value) string {
	text, whole := make([]byte, 0, 128), v.Interface()
	for _, f := range shownFields(v.Type()) {
		if !applies(whole, f.name) {
			continue
		}
		if label, value := p.field(f, v.Field(f.index)); label != "" && value != "" {
			text = append(append(append(append(text, ' '), label...), '='), value...)
		} else if word := label + value; word != "" {
			text = append(append(text, ' '), word...)
		}
	}
	return string(text[min(1, len(text)):])
}

// field returns the label and the value of a field. A flag has only a label, a value that speaks for itself has none, and a field that
// says nothing has neither.
func (p *printer) field(f shownField, v reflect.Value) (label, value string) {
	switch v.Type() {
	case reflect.TypeFor[id.Partition](), reflect.TypeFor[id.Topic](), reflect.TypeFor[wire.Code](), reflect.TypeFor[record.MirrorState]():
		return "", p.value(v)
	case reflect.TypeFor[id.Node](), reflect.TypeFor[id.Cluster](), reflect.TypeFor[record.Desired](), reflect.TypeFor[record.CommitOrigin]():
		if value = p.value(v); value == "-" {
			return "", ""
		}
		return f.label, value
	case reflect.TypeFor[bool]():
		return when(v.Bool(), f.label), ""
	}
	if !f.showsZero && v.IsZero() {
		return "", ""
	}
	if f.name == "Number" && v.Kind() == reflect.Uint32 {
		return f.label, fmt.Sprint(v.Uint() % requestsPerIncarnation)
	}
	if value = p.value(v); value == "[]" && !f.showsZero {
		return "", ""
	}
	return f.label, value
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
	if v.CanInt() && v.Type().PkgPath() == "" {
		return strconv.FormatInt(v.Int(), 10)
	}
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
