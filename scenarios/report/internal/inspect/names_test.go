package inspect

import (
	"strings"
	"testing"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/runner"
)

const startAndStop = "start t in m\nuntil state B/t-0=MIRRORING\nstop t in m\nuntil state B/t-0=STOPPED\n"

func traceUnder(t *testing.T, revision, steps string) []*Row {
	t.Helper()
	config, err := protocol.Revision(revision)
	if err != nil {
		t.Fatal(err)
	}
	s := parse(t, "topic t on B partitions=1 replicas=1 id-of=A\n"+steps)
	r, rows, _ := probed(t, s, runner.Options{Protocol: config}, func(*Probe) {})
	if len(r.Failures) > 0 {
		t.Fatal(r.Failures)
	}
	return rows
}

func TestTraceUsesTheRevisionsNames(t *testing.T) {
	for revision, c := range map[string]struct{ want, not []string }{
		"add-remove": {
			[]string{"AddTopicsToMirrorRequest", "AddTopicsToMirrorResponse",
				"RemoveTopicsFromMirrorRequest", "RemoveTopicsFromMirrorResponse",
				"ConfigRecord{t mirror.name=m}", "ConfigRecord{t mirror.name=m.removed}"},
			[]string{"MirrorTopic"},
		},
		"start-stop": {
			[]string{"StartMirrorTopicsRequest", "StopMirrorTopicsResponse", "ConfigRecord{t mirror.name=m.stopped}"},
			[]string{"MirrorTopicRecord", "AddTopics", "RemoveTopics"},
		},
		"aligned": {[]string{"StopMirrorTopicsRequest", "MirrorTopicRecord{t"}, []string{"mirror.name"}},
	} {
		rows := traceUnder(t, revision, "fault drop b-admin api=StopMirrorTopicsRequest\n"+startAndStop)
		var trace strings.Builder
		for _, row := range rows {
			if row.Kind == Message || strings.Contains(row.Text, "is dropped") {
				trace.WriteString(row.String() + "\n")
			}
		}
		for _, text := range c.want {
			if !strings.Contains(trace.String(), text) {
				t.Errorf("%s: the trace lacks %q", revision, text)
			}
		}
		for _, text := range c.not {
			if strings.Contains(trace.String(), text) {
				t.Errorf("%s: the trace has %q", revision, text)
			}
		}
	}
}

func TestFaultCatchesOnlyTheNamedRequest(t *testing.T) {
	for api, want := range map[string]string{
		"MirrorTopicsRequest":            "AddTopicsToMirrorRequest",
		"AddTopicsToMirrorResponse":      "AddTopicsToMirrorResponse",
		"RemoveTopicsFromMirrorRequest":  "RemoveTopicsFromMirrorRequest",
		"RemoveTopicsFromMirrorResponse": "RemoveTopicsFromMirrorResponse",
		"StopMirrorTopicsRequest":        "RemoveTopicsFromMirrorRequest",
		"PauseMirrorTopicsRequest":       "",
	} {
		rows := traceUnder(t, "add-remove", "fault drop b-admin api="+api+"\n"+startAndStop)
		var dropped string
		for _, row := range rows {
			if row.Dropped != "" {
				dropped += row.Name
			}
		}
		if dropped != want {
			t.Errorf("api=%s dropped %q, want %q", api, dropped, want)
		}
	}
}
