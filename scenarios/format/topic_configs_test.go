package format

import (
	"strings"
	"testing"
)

const topicWithOptions = "scenario x\ncluster A brokers=1\ntopic t on A partitions=1 "

func TestTopicConfigsPrintInCanonicalForm(t *testing.T) {
	s := parse(t, topicWithOptions+"segment.ms=007 replicas=1 cleanup.policy=delete,compact absent "+
		"mirror.support.unclean.leader.election=true\n")
	const want = "replicas=1 absent cleanup.policy=compact,delete mirror.unclean.leader.election.enable=true segment.ms=7\n"
	if built, err := Build(s); err != nil || !strings.Contains(built.String(), want) {
		t.Errorf("%v\n%v", err, built)
	}
}

func TestMistakesWithConfigs(t *testing.T) {
	for rest, want := range map[string]string{
		"retention.mss=1":                    `x.scn:3: "retention.mss": unknown config (did you mean retention.ms?)`,
		"retention-ms=1":                     "(did you mean retention.ms?)",
		"prealocate=true":                    "(did you mean preallocate?)",
		"no.such.thing=1":                    "unknown config (`mirrorsim help language` lists them)",
		"mirror.name=m":                      "only the controller sets this config",
		"segment.ms=0":                       "invalid value for this config; accepted: a whole number of at least 1",
		"segment.ms":                         "accepted: a whole number of at least 1",
		"flush.ms=1 flush.ms=2":              "this config is given twice",
		"\nconfig t on A segmnt.ms=1":        `x.scn:4: "segmnt.ms": unknown config (did you mean segment.ms?)`,
		"\nexpect config t on A segmnt.ms=1": "(did you mean segment.ms?)",
		"\ntopic __consumer_offsets on A partitions=1 replicas=1 flush.ms=1": "an internal topic cannot have configs",
	} {
		_, err := Parse("x.scn", []byte(topicWithOptions+"replicas=1 "+rest+"\n"))
		if err == nil || !strings.HasSuffix(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", rest, err, want)
		}
	}
	parse(t, topicWithOptions+"replicas=1\nconfig t on A segmnt.ms=1\nexpect error last=INVALID_CONFIG\n")
}
