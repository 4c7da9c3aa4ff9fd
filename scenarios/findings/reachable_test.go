package findings_test

import (
	"slices"
	"strings"
	"testing"

	"mirrorsim/scenarios/format"
)

// usedBeforeMirrored returns the first step that uses an id-of topic before a mirror into it has been started, or "".
// In Kafka only a mirror gives a topic another cluster's ID, so until then such a topic must behave as if it did not exist.
func usedBeforeMirrored(s *format.Scenario) string {
	unborn := map[string]bool{} // by cluster/topic
	for _, t := range s.Topics {
		unborn[t.On+"/"+t.Name] = t.IDOf != ""
	}
	for _, step := range s.Steps {
		text := step.String()
		for _, t := range s.Topics {
			key := t.On + "/" + t.Name
			if unborn[key] && (strings.Contains(text, " "+key+"-") || strings.Contains(text, " "+t.Name+" on "+t.On)) {
				return text
			}
		}
		if step.Do.Keyword() != "start" {
			continue
		}
		words := strings.Fields(string(step.Do.AppendText(nil))) // start TOPIC... in MIRROR
		name := words[len(words)-1]
		m := s.Mirrors[slices.IndexFunc(s.Mirrors, func(m format.Mirror) bool { return name == m.Name || name == m.To+"/"+m.Name })]
		for _, topic := range words[1 : len(words)-2] {
			if unborn[m.From+"/"+topic] {
				return text
			}
			unborn[m.To+"/"+topic] = false
		}
	}
	return ""
}

func TestFindingsStartFromAReachableState(t *testing.T) {
	eachFinding(t, func(t *testing.T, s *format.Scenario) {
		if step := usedBeforeMirrored(s); step != "" {
			t.Errorf("%q uses an id-of topic that has never been mirrored", step)
		}
	})
}

func TestUnreachableStatesAreDetected(t *testing.T) {
	const head = `scenario x
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=1 replicas=1
topic t on B partitions=1 replicas=1 id-of=A
client q producer on B
mirror m from A to B
mirror m from B to A
`
	for _, step := range []string{"produce q B/t-0 1", "elect B/t-0", "start t in A/m"} {
		if got := usedBeforeMirrored(parse(t, []byte(head+step))); got != step {
			t.Errorf("%q is not detected: got %q", step, got)
		}
	}
}
