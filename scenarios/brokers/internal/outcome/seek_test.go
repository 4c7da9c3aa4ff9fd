package outcome

import (
	"strings"
	"testing"

	"mirrorsim/scenarios/format"
)

func TestAConsumerWithItsOwnOffsetIsRefused(t *testing.T) {
	s, err := format.Parse("s.scn", []byte(`scenario s
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=1 replicas=1
client r consumer on A
consume r A/t-0 from=3
`))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := NewScript(s); err == nil || !strings.Contains(err.Error(), "from= is not supported") {
		t.Errorf("got %v", err)
	}
}
