package mirrortest

import (
	"fmt"
	"strings"

	"mirrorsim/faults"
)

// step draws one line of a scenario.
func (d drawer) step(cluster string) string {
	kinds := []func(cluster string) string{d.produce, d.elect, d.catchUp, d.consume, d.endTransaction}
	if d.level > faults.None {
		kinds = append(kinds, d.crash, d.disconnect, d.delay)
	}
	line := kinds[d.number("kind", 0, len(kinds)-1)](cluster)
	if ms := d.number("after", 0, 12000); ms > 0 && !strings.HasPrefix(line, "until") {
		line = fmt.Sprintf("after %dms %s", ms, line)
	}
	return line
}

func (d drawer) produce(cluster string) string {
	client := d.oneOf("producer", "p", "tx", "plain") + strings.ToLower(cluster)
	return fmt.Sprintf("produce %s %s %d%s", client, d.partition(cluster), d.number("records", 1, 8), d.oneOf("batch", "", " batch=3"))
}

func (d drawer) endTransaction(cluster string) string {
	return d.oneOf("outcome", "commit", "abort") + " tx" + strings.ToLower(cluster)
}

func (d drawer) consume(cluster string) string {
	mode := d.oneOf("mode", "", " read-committed", " reset=latest", " reset=none")
	return fmt.Sprintf("consume c%s %s/t-0%s", strings.ToLower(cluster), cluster, mode)
}

func (d drawer) catchUp(cluster string) string {
	return fmt.Sprintf("until lag %s=0 within %s or-go-on", d.partition(cluster), d.duration())
}

func (d drawer) elect(cluster string) string {
	return "elect " + d.oneOf("role", "", "coordinator "+cluster+"/m ") + d.partition(cluster)
}

func (d drawer) crash(cluster string) string {
	kind, partition := "crash", d.partition(cluster)
	if d.level >= faults.Swarm {
		kind = d.oneOf("kind", kind, "power-loss")
	}
	target := d.oneOf("target", d.broker(cluster), "leader "+partition, "coordinator "+cluster+"/m "+partition)
	return fmt.Sprintf("fault %s %s for %s if-spared%s", kind, target, d.duration(), d.failpoint())
}

func (d drawer) disconnect(cluster string) string {
	from, to := d.broker(cluster), d.broker(d.oneOf("peer", "A", "B"))
	link := from
	if to != from {
		link += ">" + to
	}
	return fmt.Sprintf("fault cut %s for %s%s", d.oneOf("target", from, link, "A>B", "B>A"), d.duration(), d.failpoint())
}

func (d drawer) delay(cluster string) string {
	return fmt.Sprintf("fault delay %s by=%dms for %s%s", d.broker(cluster), d.number("by", 1, 3000), d.duration(), d.failpoint())
}

func (d drawer) failpoint() string {
	if d.level < faults.Swarm || d.number("at-point", 0, 1) == 0 {
		return ""
	}
	return " at-point " + d.oneOf("failpoint", "stop.fetcher-removed", "stop.position-recorded", "stop.epoch-bumped",
		"stop.transactions-done", "state.stored", "alignment.log-aligned")
}

func (d drawer) partition(cluster string) string {
	return fmt.Sprintf("%s/t-%d", cluster, d.number("partition", 0, d.partitions-1))
}

func (d drawer) broker(cluster string) string {
	return fmt.Sprint(strings.ToLower(cluster), d.number("broker", 0, d.brokers[cluster]-1))
}

func (d drawer) duration() string { return fmt.Sprint(d.number("seconds", 1, 30), "s") }
