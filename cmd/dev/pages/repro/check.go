package repro

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// check is the end of a block: commands whose output may tell a broken build from a fixed one.
type check struct {
	subject  string // what the commands print, for the reader
	commands []string
	pattern  *regexp.Regexp // matches the parts of the output that count
	// predict returns those parts, or false if the commands cannot run.
	predict func(snapshot) (parts []string, ok bool)
}

var (
	valueLine   = regexp.MustCompile(`(?m)^r\d+$`)
	leaderWords = regexp.MustCompile(`Leader: \w+`)
	stopState   = regexp.MustCompile(`\b(FAILED|STOPPING|STOPPED)\b`)
	replicaLine = regexp.MustCompile(`(?m)^broker \d:.*$`)
	offsetLine  = regexp.MustCompile(`(?m)^committed offset .*$`)
)

// checks returns the candidates, with the most direct evidence of harm first.
func (p *prediction) checks() (list []check) {
	if tp, ok := p.consumedLast(); ok {
		list = append(list, check{subject: "the consumer of " + place(tp) + " prints", pattern: valueLine,
			predict: func(s snapshot) ([]string, bool) { return s.read, true }})
	}
	for _, kind := range []func(format.TP) check{p.stopCheck, p.recordsCheck, p.leaderCheck, p.replicasCheck} {
		for _, tp := range p.partitions {
			list = append(list, kind(tp))
		}
	}
	for _, c := range p.Clients {
		for _, tp := range p.partitions {
			if c.Kind == format.Group {
				list = append(list, groupCheck(c.Name, tp))
			}
		}
	}
	return list
}

// consumedLast returns the partition that the last step consumes, if it is only one. The records of several have no fixed order.
func (p *prediction) consumedLast() (tp format.TP, ok bool) {
	a, ok := p.steps[len(p.steps)-1].Do.(*format.Consume)
	if !ok {
		return tp, false
	}
	tp = a.From
	tp.Partition = max(tp.Partition, 0)
	return tp, tp == a.From || partitionCount(p.last(), tp) == 1
}

func place(tp format.TP) string {
	return fmt.Sprintf("%s-%d on %s", tp.Topic, tp.Partition, tp.Cluster)
}

func describePartition(tp format.TP) string {
	return tool("topics", tp.Cluster, `--describe --topic %s | grep -E 'Partition: %d\s'`, tp.Topic, tp.Partition)
}

// stopCheck applies if the flawed run leaves a partition with a leader in STOPPING. The prototype waits in FAILED between the attempts
// of such a stop, and shows its error.
func (p *prediction) stopCheck(tp format.TP) check {
	flawed := p.last().partitions[tp]
	return check{
		subject: "the state of " + place(tp) + " is",
		commands: []string{
			tool("cluster-mirrors", tp.Cluster, "--describe"),
			tool("cluster-mirrors", tp.Cluster, "--describe --failed"),
		},
		pattern: stopState,
		predict: func(s snapshot) ([]string, bool) {
			state := s.partitions[tp].state
			if state == record.Stopping {
				state = record.Failed
			}
			return []string{state.String()}, flawed.state == record.Stopping && flawed.leader != ""
		},
	}
}

// recordsCheck also asks for the end offset if the consumer will print nothing, to show that the partition can be reached.
func (p *prediction) recordsCheck(tp format.TP) check {
	var commands []string
	if len(p.last().partitions[tp].visible) == 0 {
		commands = append(commands, tool("get-offsets", tp.Cluster, "--topic-partitions %s:%d", tp.Topic, tp.Partition))
	}
	transactions := slices.ContainsFunc(p.Clients, func(c format.Client) bool { return c.Kind == format.Transactional })
	return check{
		subject:  "the consumer of " + place(tp) + " prints",
		commands: append(commands, p.consumer("", tp, transactions)),
		pattern:  valueLine,
		predict:  func(s snapshot) ([]string, bool) { return s.partitions[tp].visible, s.partitions[tp].leader != "" },
	}
}

// leaderCheck follows recordsCheck, so it matters only where one run has no leader.
func (x *script) leaderCheck(tp format.TP) check {
	return check{
		subject:  "the description of " + place(tp) + " has",
		commands: []string{describePartition(tp)},
		pattern:  leaderWords,
		predict: func(s snapshot) ([]string, bool) {
			leader := "none"
			if cluster, node := x.broker(s.partitions[tp].leader); cluster != "" {
				leader = fmt.Sprint(node)
			}
			return []string{"Leader: " + leader}, s.partitions[tp].exists
		},
	}
}

// replicasCheck reads the log files, because a consumer sees only the leader's.
func (x *script) replicasCheck(tp format.TP) check {
	return check{
		subject: "the logs of " + place(tp) + " hold",
		commands: []string{
			describePartition(tp),
			fmt.Sprintf("for id in {0..%d}; do", x.cluster(tp.Cluster).Brokers-1),
			fmt.Sprintf(`  files=$(ls "$dir"/%s$id/%s-%d/*.log | paste -sd, -)`, tp.Cluster, tp.Topic, tp.Partition),
			`  echo "broker $id:" $(bin/kafka-dump-log.sh --print-data-log --files "$files" | sed -n 's/.*payload: r/r/p')`,
			"done",
		},
		pattern: replicaLine,
		predict: func(s snapshot) (lines []string, ok bool) {
			for node, values := range s.partitions[tp].replicas {
				lines = append(lines, strings.Join(append([]string{fmt.Sprintf("broker %d:", node)}, values...), " "))
			}
			return lines, s.partitions[tp].exists
		},
	}
}

func groupCheck(group string, tp format.TP) check {
	return check{
		subject: fmt.Sprintf("the query for group %s's offset in %s prints", group, place(tp)),
		commands: []string{
			tool("consumer-groups", tp.Cluster, "--describe --group %s |", group),
			fmt.Sprintf(`  awk '$2 == "%s" && $3 == %d {print "committed offset", $4, "and high watermark", $5}'`, tp.Topic, tp.Partition),
		},
		pattern: offsetLine,
		predict: func(s snapshot) (lines []string, ok bool) {
			p := s.partitions[tp]
			if offset, ok := p.committed[group]; ok {
				lines = append(lines, fmt.Sprintf("committed offset %d and high watermark %d", offset, p.end))
			}
			return lines, p.leader != ""
		},
	}
}
