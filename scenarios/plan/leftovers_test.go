package plan

import (
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
)

func TestARollbackWithoutAFailbackLosesThePromotedClustersRecords(t *testing.T) {
	testenv.Long(t)
	const (
		name   = "leftovers/rollback-by-routing"
		goBack = "  - move-producers: {producers: shop, to: east}\n"
	)
	onlyQ1 := func(pairs ...string) *Plan {
		return edited(t, name, append(pairs, "groups: {}", "groups: {}\nask: Q1")...)
	}
	result{1, Certain, counts{"lost": 60_200, "lost at best": 60_000}, "records that are left on west"}.check(t, onlyQ1())
	result{1, Certain, counts{"lost": 854, "lost at best": 840}, "records that are left on north"}.check(t,
		onlyQ1("west", "north", "rate: 100", "rate: 7", "10m", "2m", goBack, goBack+"  - stop-producers: shop\n"))
	result{0, Never, counts{}, ""}.check(t, onlyQ1(goBack, "  - stop-producers: shop\n"))
	result{0, Never, counts{}, ""}.check(t, onlyQ1(goBack, ""))
}

func TestARequestThatOneTopicGetsRefusedLeavesTheOthersOpen(t *testing.T) {
	const name = "leftovers/stop-the-rest"
	for variant, c := range map[string]struct {
		edits          []string
		exit           int
		want, unwanted string
	}{
		"as written": {nil, 1, "people-0 on new: step 7 is refused for sales-0", "people-0 on new STOPPED"},
		"other names": {edit("people", "audit", "sales", "zones", "  - wait: 2m\n", ""), 1,
			"audit-0 on new: step 6 is refused for zones-0", "audit-0 on new STOPPED"},
		"by name": {edit("stop: {mirror: move}", "stop: {mirror: move, topics: [people]}"), 0, "GO", "refused"},
	} {
		r := answered(t, edited(t, name, c.edits...), faultFree)
		text := strings.Join(strings.Fields(string(r.AppendText(nil))), " ")
		if r.Exit != c.exit || !strings.Contains(text, c.want) || strings.Contains(text, c.unwanted) {
			t.Errorf("%s: want exit %d with %q and without %q, got exit %d: %s", variant, c.exit, c.want, c.unwanted, r.Exit, text)
		}
	}
}
