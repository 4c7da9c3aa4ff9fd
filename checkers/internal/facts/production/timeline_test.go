package production

import (
	"slices"
	"strings"
	"testing"

	"mirrorsim/model/id"
)

// play applies steps, of which the nth is at moment n:
//
//	B<A  B begins to mirror A    B<<A  the same, while B has no records    B!  B is promoted
//	B-   B deletes the topic     B=    the operator names B     B?  the operator asks B to start or stop
func play(steps string) (t Timeline, end Moment) {
	sources := map[id.Cluster]id.Cluster{}
	for _, step := range strings.Fields(steps) {
		end++
		c, other := cluster(step[0]), cluster(step[len(step)-1])
		switch {
		case strings.Contains(step, "<<"):
			sources[c] = other
			t.Relay(c, other, end)
		case step[1] == '<':
			sources[c] = other
			t.Follow(c, other, end)
		case step[1] == '!':
			t.Promote(c, sources[c], end)
		case step[1] == '-':
			t.Delete(c, end)
		case step[1] == '?':
			t.Request(c)
		default:
			t.Name(c, end)
		}
	}
	return t, end
}

func cluster(letter byte) id.Cluster { return id.Cluster(letter - 'A') }

// histories returns, for each candidate, the cluster in production after each step.
func histories(t *Timeline, end Moment) string {
	var all []string
	for _, candidate := range t.Candidates() {
		var history string
		for at := Moment(1); at <= end; at++ {
			for c := range id.Cluster(3) {
				if t.ByProduction(candidate, Act{c, at}) {
					history += string(rune('A' + c))
				}
			}
		}
		all = append(all, history)
	}
	return strings.Join(all, " or ")
}

func TestProductionAtEachMoment(t *testing.T) {
	for _, c := range []struct{ name, steps, want string }{
		{"a mirror", "B<A", "A"},
		{"a failover", "B<A B!", "AB"},
		{"a failback", "B<A B! A<B A! B<A", "ABBAA"},
		{"an undone drill", "B<A B! B<A", "AAA"},
		{"a deleted drill", "B<A B! B-", "AAA"},
		{"a failover after a drill", "B<A B! B<A B!", "AAAB"},
		{"a failover after a deleted drill", "B<A B! B- B<A B!", "AAAAB"},
		{"a drill on the old source", "B<A B! A<B A! A<B", "ABBBB"},
		{"the old source is deleted", "B<A B! A-", "ABB"},
		{"the old source is rebuilt", "B<A B! A- A<B A!", "ABBBA"},
		{"a drill on a third cluster", "B<A B! C<B C! C-", "ABBBB"},
		{"a drill in a fan-out after the failover", "B<A C<A B! C! C<A", "AABBB"},
		{"a drill in a fan-out that overlaps the failover", "B<A C<A C! B! C-", "AAABB"},
		{"a mirror is re-pointed", "B<A C<A B! C! C<B", "AABBB"},
		{"a mirror is stopped first, and re-pointed", "B<A C<A C! B! C<B", "AAABB"},
		{"the end of a chain is promoted", "B<A C<B C!", "AAC"},
		{"two failovers along a chain", "B<A C<B B! C! B-", "AABCC"},
		{"two drills in a chain, undone from the head", "B<A C<B B! C! B<A C<B", "AAAAAA"},
		{"two drills in a chain, undone from the end", "B<A C<B B! C! C<B B<A", "AAAAAA"},
		{"a mirror of a deleted copy is promoted", "B<A B! C<B B- C!", "ABBBC"},
		{"a chain is started from its far end", "C<B B<<A", "AA"},
		{"production mirrors a cluster that was never promoted", "B<A A<C", "AA"},
		{"the reverse mirror starts before the failover", "B<A A<B B!", "AAB"},
		{"both mirrors run after a failover", "B<A B! A<B B<A", "ABBB"},
		{"two promoted copies", "B<A C<A B! C!", "AABB or AAAC"},
		{"the old source follows one of them", "B<A C<A B! C! A<B", "AABBB"},
		{"a drill copy is re-pointed to the abandoned source", "B<A B! C<B C! C<A", "ABBBB or AAAAA"},
		{"one of two is named", "B<A C<A B! C! B=", "AABBB"},
		{"the named cluster stays", "B<A C<A B! B= C!", "AABBB"},
		{"both are named in turn", "B<A C<A B! B= C! C=", "AABBBC"},
		{"a drill that never ends", "B<A B! A=", "AAA"},
		{"a failover from the named cluster", "B<A A= B!", "AAB"},
		{"a cluster is named before its promotion", "B<A B= B!", "ABB"},
		{"a promotion finishes after the source is named", "B<A B? A= B!", "AAAA"},
		{"a promotion finishes after its cluster is named", "B<A B? B= B!", "AABB"},
		{"the stop is repeated after the source is named", "B<A B? A= B? B!", "AAAAB"},
		{"a stop of a stopped topic", "B<A B? B! A= B? B!", "AAAAAB"},
		{"a start takes effect after the stop was asked for", "B? B? A= B<A B!", "AAAAA"},
		{"a failback overtakes the undoing of the failover", "B<A B! B? A? A<B B<A", "ABBBBB"},
		{"two promotions along a chain finish out of order", "B<A C<B B? C? C! B!", "AAAACC"},
	} {
		if timeline, end := play(c.steps); histories(&timeline, end) != c.want {
			t.Errorf("%s (%s): production is %s, want %s", c.name, c.steps, histories(&timeline, end), c.want)
		}
	}
}

func TestProductionThatDeletesTheTopicHasNowhereToGo(t *testing.T) {
	for steps, want := range map[string]byte{"B<A A-": 'A', "B<A B! A<B B-": 'B', "B<A B! A- B-": 'B', "B<A B! B= B-": 'B'} {
		timeline, _ := play(steps)
		if c, ok := timeline.Current(); ok || c != cluster(want) {
			t.Errorf("%s: production is on cluster %d, with the topic: %t", steps, c, ok)
		}
	}
}

// Wherever a drill is inserted, production is afterwards, and was meanwhile, where it would have been without it.
func TestADrillChangesNothing(t *testing.T) {
	runbook := strings.Fields("B<A B! A<B A! B<A B! A-")
	plain, end := play(strings.Join(runbook, " "))
	history := histories(&plain, end)
	for i := 1; i <= len(runbook); i++ {
		source := history[i-1 : i]
		for _, drill := range []string{"C<" + source + " C! C-", "C<" + source + " C! C<" + source} {
			steps := strings.Join(slices.Concat(runbook[:i], []string{drill}, runbook[i:]), " ")
			timeline, end := play(steps)
			if want := history[:i] + strings.Repeat(source, 3) + history[i:]; histories(&timeline, end) != want {
				t.Errorf("%s: production is %s, want %s", steps, histories(&timeline, end), want)
			}
			for at := Moment(1); at <= end; at++ {
				if got := timeline.InDrill(Act{cluster('C'), at}); got != (at == Moment(i+2)) {
					t.Errorf("%s: C is in a drill at step %d: %t", steps, at, got)
				}
			}
		}
	}
}

func TestAnActIsFinalOnceNoUndoCanChangeIt(t *testing.T) {
	for steps, want := range map[string]bool{"B<A B!": false, "B<A B! A<B": true, "B<A B! A-": true, "B<A B! B<A": false} {
		if timeline, _ := play(steps); timeline.Final(Act{cluster('B'), 2}) != want {
			t.Errorf("%s: an act of the promoted cluster is final: %t", steps, !want)
		}
	}
}

func TestADrillLeavesNoCluster(t *testing.T) {
	for steps, want := range map[string]bool{"B<A": false, "B<A B!": true, "B<A B! B<A": false, "B<A B! A=": false, "B<A B! A<B A!": true} {
		if timeline, _ := play(steps); timeline.HasLeft(cluster('A')) != want {
			t.Errorf("%s: production has left A: %t", steps, !want)
		}
	}
}

func TestANamedCopyIsReadOnlyUntilItsPromotion(t *testing.T) {
	for steps, want := range map[string]bool{"B<A B=": true, "B? B= B<A": true, "B<A B= B!": false, "B<A A=": false} {
		if timeline, _ := play(steps); timeline.OnCopy() != want {
			t.Errorf("%s: production is on a copy: %t", steps, !want)
		}
	}
}

func TestACopyIsIndependent(t *testing.T) {
	original, end := play("B<A C<A B! C!")
	before := string(original.AppendState(nil))
	for _, step := range []func(*Timeline){
		func(t *Timeline) { t.Follow(cluster('C'), cluster('B'), end+1) },
		func(t *Timeline) { t.Promote(cluster('A'), cluster('B'), end+1) },
		func(t *Timeline) { t.Delete(cluster('B'), end+1) },
		func(t *Timeline) { t.Name(cluster('B'), end+1) },
	} {
		changed := original
		if step(&changed); string(original.AppendState(nil)) != before || string(changed.AppendState(nil)) == before {
			t.Errorf("the original is %+v, and its changed copy %+v", original, changed)
		}
	}
}
