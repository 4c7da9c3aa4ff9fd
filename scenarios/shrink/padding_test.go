package shrink

import (
	"fmt"
	"slices"
	"testing"

	"mirrorsim/faults"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/runner"
)

// Each scenario fails in the first metadata sync. Its steps other than acl only keep the run going until then.
func TestStepsThatOnlyPassTimeBecomeAWait(t *testing.T) {
	const head = `scenario padded
protocol aligned
cluster A brokers=1
cluster B brokers=1
topic u on A partitions=1 replicas=1
topic u on B partitions=1 replicas=1 id-of=A
mirror m from A to B exclude-groups=g
mirror k from A to B
`
	const acl = "acl add topic:t bob read on B\n"
	for name, steps := range map[string]string{
		"a late step":          acl + "at 70s elect B/u-0\n",
		"several late steps":   acl + "after 40s elect B/u-0\nafter 40s start u in k\n",
		"a condition":          acl + "until state B/u-0=MIRRORING within 70s or-go-on\n",
		"a partition in retry": "delete-topics u on A\nstart u in k\n" + acl,
	} {
		t.Run(name, func(t *testing.T) {
			s, err := testcase.Parse(name, []byte(head+steps))
			if err != nil {
				t.Fatal(err)
			}
			small := shrunk(t, s, ShrinkOptions{}).Scenario
			var keywords []string
			for _, step := range small.Steps {
				keywords = append(keywords, step.Do.Keyword())
			}
			plain := len(small.Topics) == 0 && len(small.Mirrors) == 1 && small.Mirrors[0].NoGroups == nil
			if !plain || !slices.Equal(keywords, []string{"acl", "wait"}) {
				t.Errorf("want one plain mirror, the ACL and a wait:\n%s", small.AppendText(nil))
			}
		})
	}
}

// A candidate can meet a lasting outage that fails. The run then ends with the outage's steps, which the scenario does not have.
func TestStepsOfAnOutageGetNoTime(t *testing.T) {
	s, err := testcase.Parse("outage", fmt.Appendf(nil, `scenario outage
protocol hardened
set source-leader=cached
cluster A brokers=3
cluster B brokers=3
topic t on A partitions=1 replicas=3 assign=a0,a1,a2
topic t on B partitions=1 replicas=3 assign=b0,b1,b2 id-of=A
client p producer on A
client q producer on B
mirror m from A to B
start t in m
wait 5s
wait 1s
choose outage %d #2=%d
`, faults.OutageAtStep, faults.LastingKinds+faults.LastingLostController+1))
	if err != nil {
		t.Fatal(err)
	}
	design, err := runner.Choose(s, "", nil)
	if err != nil {
		t.Fatal(err)
	}
	k := &shrinker{ctx: t.Context(), options: ShrinkOptions{Design: design}, most: 1, kept: kept{best: s}}
	if times := k.stepTimes(); len(times) != len(s.Steps)+1 || !slices.IsSorted(times) {
		t.Errorf("the times of %d steps and the end are %v", len(s.Steps), times)
	}
}
