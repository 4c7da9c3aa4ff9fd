package runner

import (
	"strings"
	"testing"

	"mirrorsim/model/record"
)

func configuredTopic(options string) string {
	return `scenario configured
protocol hardened
cluster A brokers=2
cluster B brokers=2
topic t on A partitions=1 replicas=2 ` + options + `
client p producer on A
mirror m from A to B
`
}

func TestTopicConfigsAreInForceFromTheStart(t *testing.T) {
	met(t, configuredTopic("cleanup.policy=compact min.insync.replicas=2")+`expect config t on A cleanup.policy=compact
produce p A/t-0 1
delete-records A/t-0
expect error last=POLICY_VIOLATION
fault crash a1
until isr A/t-0=1
produce p A/t-0 1
expect error last=REQUEST_TIMED_OUT
`)
}

func TestEveryCreationOfATopicSetsItsConfigs(t *testing.T) {
	met(t, configuredTopic("absent segment.ms=5")+`create-topics t on A
expect config t on A segment.ms=5
config t on A segment.ms=
expect config t on A segment.ms=
delete-topics t on A
create-topics t on A
expect config t on A segment.ms=5
start t in m
until config t on B segment.ms=5
live read-back
`)
}

func TestEveryConfigIsStoredAndSynced(t *testing.T) {
	var options, expectations []string
	for key := range record.ConfigKey(record.ConfigKeys) {
		for _, text := range []string{"false", "delete", "*", "CreateTime", "lz4", "0.25", "1", "1048576"} {
			if _, valid := record.ParseConfig(key, text); valid {
				options = append(options, key.String()+"="+text)
				expectations = append(expectations, "until config t on B "+key.String()+"="+text+"\n")
				break
			}
		}
	}
	if len(options) != record.ConfigKeys {
		t.Fatalf("only these configs have a value: %v", options)
	}
	declarations := strings.Replace(configuredTopic(strings.Join(options, " ")), "to B\n", "to B exclude-configs=none\n", 1)
	met(t, declarations+"produce p A/t-0 1\nstart t in m\n"+strings.Join(expectations, "")+"stop t in m\nlive read-back\n")
}

func TestCheckersSeeTheConfigsOfATopicLine(t *testing.T) {
	text := strings.Replace(configuredTopic("segment.ms=5"), "hardened", "aligned", 1)
	r := play(t, text+"after 5s start t in m\nafter 5s stop t in m\n", nil)
	if !strings.Contains(r.Summary(), "without segment.ms=5") {
		t.Errorf("got %q, want a violation of promoted-configs", r.Summary())
	}
}
