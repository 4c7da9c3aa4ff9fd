package scenarios

import (
	"strings"
	"testing"
)

func TestWalkthrough(t *testing.T) {
	trace, err := Walkthrough()
	if _, failback, _ := strings.Cut(trace, "STOPPED"); err != nil || !strings.Contains(failback, "PREPARING") {
		t.Errorf("want a failover followed by a failback, got error %v and:\n%s", err, trace)
	}
}
