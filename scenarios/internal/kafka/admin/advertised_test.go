package admin_test

import (
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"mirrorsim/scenarios/internal/kafka/admin"
	"mirrorsim/scenarios/plan"
)

func brokerAt(id int32, address string) kmsg.MetadataResponseBroker {
	return kmsg.MetadataResponseBroker{NodeID: id, Host: "127.0.0.1", Port: int32(netip.MustParseAddrPort(address).Port())}
}

// advertising returns a cluster that lists a broker at an address. Broker 0 takes the place of its own.
func advertising(t *testing.T, cluster string, id int32, address string) string {
	return tampered(t, func(r *kmsg.MetadataResponse) {
		r.ClusterID = &cluster
		r.Brokers = append(r.Brokers[:id], brokerAt(id, address))
	})
}

//test:race
func TestAdvertisedAddresses(t *testing.T) {
	named := func(cluster string) string {
		return tampered(t, func(r *kmsg.MetadataResponse) { r.ClusterID = &cluster })
	}
	east, west, closed := named("east"), named("west"), admin.ClosedPort(t)
	readings := 0
	replaced := tampered(t, func(r *kmsg.MetadataResponse) {
		readings++
		if r.ClusterID = new("east"); readings > 3 {
			r.ClusterID = new("north")
		}
	})
	unreachable := "the advertised address of broker 0 is " + closed + ", which cannot be reached"
	for name, c := range map[string]struct{ source, mirror, want string }{
		"unreachable source":   {advertising(t, "east", 0, closed), west, unreachable},
		"unreachable mirror":   {east, advertising(t, "west", 0, closed), unreachable},
		"misrouted source":     {advertising(t, "east", 0, west), west, "where another cluster answers: west, not east"},
		"misrouted mirror":     {east, advertising(t, "west", 0, east), "where another cluster answers: east, not west"},
		"one broker misrouted": {advertising(t, "east", 1, named("north")), west, "where another cluster answers: north, not east"},
		"between the readings": {replaced, west, "another cluster"},
	} {
		for _, sample := range []time.Duration{time.Millisecond, 0} {
			if c.source == replaced && sample == 0 {
				continue
			}
			o := plan.ImportOptions{State: "MIRRORING", SourceBootstrap: c.source, MirrorBootstrap: c.mirror, Sample: sample}
			_, err := plan.ImportContext(t.Context(), o)
			if err == nil || !strings.Contains(err.Error(), c.want) || strings.Contains(err.Error(), "security.protocol") {
				t.Errorf("%s, sample %v: got %v, want %q", name, sample, err, c.want)
			}
		}
	}
	wantPlan(t, advertising(t, "east", 1, closed), "broker 1: on the source, its advertised address is "+closed, "!down: all")
	wantPlan(t, east, "!advertised", "!streams groups", "!ACLs")
}
