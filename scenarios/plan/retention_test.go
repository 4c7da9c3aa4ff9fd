package plan

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

func idlePlan(t *testing.T, pairs ...string) (*Plan, error) {
	t.Helper()
	src, err := os.ReadFile("testdata/operations/offsets-expire.yaml")
	if err != nil {
		t.Fatal(err)
	}
	text := string(src)
	for pair := range slices.Chunk(pairs, 2) {
		if !strings.Contains(text, pair[0]) {
			t.Fatalf("the plan lacks %q", pair[0])
		}
		text = strings.Replace(text, pair[0], pair[1], 1)
	}
	return Parse("idle.yaml", []byte(text))
}

// expiryCase is a variant of the idle group's plan.
type expiryCase struct {
	changes []string
	expires string // on this cluster; "" for a GO
}

func expiryCases() map[string]expiryCase {
	const move = "  - move-groups: {groups: batch, to: west}\n"
	var (
		active    = edit("active: false", "active: true", "east: 500, west: 500", "east: 1000, west: 1000")
		waitFirst = edit("  - wait: 192h\n", "", "steps:\n", "steps:\n  - wait: 192h\n")
		moveFirst = edit("  - wait: 192h\n"+move, "", "steps:\n", "steps:\n"+move+"  - wait: 192h\n")
		failback  = func(mirrored, stopped string) []string {
			return slices.Concat(active, edit("to: west}}", "to: west}, back: {name: dr, from: west, to: east}}", "  - wait: 192h\n", "",
				move, move+"  - start: {mirror: back}\n  - wait: "+mirrored+"\n  - stop: {mirror: back}\n  - wait: "+stopped+
					"\n  - move-groups: {to: east}\n"))
		}
	)
	return map[string]expiryCase{
		"as reported":                   {nil, "west"},
		"short wait":                    {edit("192h", "167h"), ""},
		"waits add up":                  {edit("192h", "96h", "steps:\n", "steps:\n  - wait: 96h\n"), "west"},
		"slow step":                     {edit("wait: 192h", "{wait-for-state: {mirror: dr, state: STOPPED}, takes: 192h}"), "west"},
		"wait that times out":           {edit("wait: 192h", "wait-for-state: {mirror: dr, state: PAUSED, within: 192h}"), "west"},
		"idle while the mirror runs":    {waitFirst, "west"},
		"active while the mirror runs":  {slices.Concat(active, waitFirst), ""},
		"active after the move":         {slices.Concat(active, edit("  - wait: 192h\n"+move, move+"  - wait: 192h\n")), ""},
		"moved with an earlier wave":    {slices.Concat(active, moveFirst), "west"},
		"earlier wave, short wait":      {slices.Concat(active, moveFirst, edit("192h", "160h")), ""},
		"active, but no longer synced":  {active, "west"},
		"active, but excluded":          {slices.Concat(active, waitFirst, edit("from: east", "exclude-groups: batch, from: east")), "west"},
		"stopped by a step":             {slices.Concat(active, waitFirst, edit("steps:\n", "steps:\n  - stop-groups: batch\n")), "west"},
		"stopped at the end":            {edit("  - wait: 192h\n"+move, move+"  - stop-groups: batch\n  - wait: 192h\n"), "west"},
		"never moved":                   {edit(move, ""), "east"},
		"longer retention":              {edit("west: {}", "west: {offsets-retention: 8760h}"), ""},
		"longer on the other cluster":   {edit("east: {}", "east: {offsets-retention: 8760h}"), "west"},
		"shorter retention":             {edit("192h", "20m", "west: {}", "west: {offsets-retention: 10m}"), "west"},
		"idle before the readings":      {edit("192h", "48h", "active: false", "idle: 144h"), "west"},
		"old readings":                  {edit("192h", "48h", "protocol:", "measured: 144h\nprotocol:"), "west"},
		"empty since the failover":      {failback("144h", "48h"), "east"},
		"created again by a later sync": {failback("192h", "48h"), ""},
	}
}

func TestCommittedOffsetsExpire(t *testing.T) {
	testenv.Long(t)
	for name, c := range expiryCases() {
		t.Run(name, func(t *testing.T) {
			p, err := idlePlan(t, c.changes...)
			if err != nil {
				t.Fatal(err)
			}
			r := answered(t, p, Options{Count: 1})
			asJSON, err := json.Marshal(r)
			if err != nil {
				t.Fatal(err)
			}
			text, risk := strings.Join(strings.Fields(string(r.AppendText(nil))), " "), "offsets on "+c.expires+" can expire"
			named := strings.Contains(text, risk) && strings.Contains(string(asJSON), risk)
			if (r.Verdict == Go) != (c.expires == "") || named != (c.expires != "") {
				t.Errorf("want expiry on %q:\n%s", c.expires, r.AppendText(nil))
			}
		})
	}
}

func TestExpiryIsAWarningIfGroupsAreNotAsked(t *testing.T) {
	p, err := idlePlan(t, "protocol:", "ask: Q1\nprotocol:")
	if err != nil {
		t.Fatal(err)
	}
	if r := answered(t, p, Options{Count: 1}); r.Verdict != Go || len(r.Warnings) != 1 || !strings.Contains(r.Warnings[0], "can expire") {
		t.Error(string(r.AppendText(nil)))
	}
}

func TestBadRetentionIsRefused(t *testing.T) {
	for want, change := range map[string][]string{
		`idle.yaml:4: "10080": offsets-retention must be a duration`: edit("west: {}", "west: {offsets-retention: 10080}"),
		`idle.yaml:4: "0m": offsets-retention must be a duration`:    edit("west: {}", "west: {offsets-retention: 0m}"),
		`idle.yaml:16: "1h": group batch is active`:                  edit("active: false", "active: true, idle: 1h"),
	} {
		if _, err := idlePlan(t, change...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestRetentionIsStatedForAnIdleGroup(t *testing.T) {
	for want, changes := range map[string][]string{
		"expires, after 168h.":                         edit("192h", "1m"),
		"expires, after 168h on east and 24h on west.": edit("192h", "1m", "west: {}", "west: {offsets-retention: 24h}"),
	} {
		p, err := idlePlan(t, changes...)
		if err != nil {
			t.Fatal(err)
		}
		r := answered(t, p, Options{Count: 1})
		if !slices.ContainsFunc(r.Assumptions, func(a Assumption) bool { return strings.HasSuffix(a.Statement, want) }) {
			t.Errorf("want %q:\n%s", want, r.AppendText(nil))
		}
	}
}

func TestMisspeltExclusionIsAWarning(t *testing.T) {
	for entry, want := range map[string]bool{"bach": true, "batch": false, "console-.*": false} {
		p, err := idlePlan(t, "192h", "1m", "from: east", "exclude-groups: "+entry+", from: east")
		if err != nil {
			t.Fatal(err)
		}
		r := answered(t, p, Options{Count: 1})
		if warned := strings.Contains(strings.Join(r.Warnings, " "), "no listed group"); warned != want {
			t.Errorf("exclude-groups: %s: warnings %q", entry, r.Warnings)
		}
	}
}

// idleScenario is testdata/operations/offsets-expire.yaml as a scenario, up to the plan's first step.
const idleScenario = `scenario idle-group
protocol aligned
cluster east brokers=1
cluster west brokers=1
topic orders on east partitions=1 replicas=1 retention.ms=-1
client app producer on east
client batch group on east
mirror dr from east to west
mirror back from west to east
start orders in dr
produce app east/orders-0 5
consume batch east/orders-0
until committed batch west/orders-0=5
`

func TestPlansAndScenariosAgreeOnExpiry(t *testing.T) {
	const (
		stop     = "stop orders in dr\nuntil writable west/orders\n"
		leave    = "leave batch on east\n"
		failback = stop + leave + "consume batch west/orders-0\nwait 10s\nstart orders in back\nwait %s\nstop orders in back\nwait %s\n"
	)
	steps := map[string]struct{ text, on string }{
		"as reported":                   {leave + stop + "wait 192h\n", "west"},
		"short wait":                    {leave + stop + "wait 167h\n", "west"},
		"waits add up":                  {leave + "wait 96h\n" + stop + "wait 96h\n", "west"},
		"idle while the mirror runs":    {leave + "wait 192h\n" + stop, "west"},
		"active while the mirror runs":  {"wait 192h\n" + stop, "west"},
		"active after the move":         {stop + leave + "consume batch west/orders-0\nwait 192h\n", "west"},
		"active, but no longer synced":  {stop + "wait 192h\n", "west"},
		"active, but excluded":          {"config dr on west exclude-groups=batch\nwait 192h\n" + stop, "west"},
		"stopped by a step":             {leave + "wait 192h\n" + stop, "west"},
		"never moved":                   {leave + stop + "wait 192h\n", "east"},
		"empty since the failover":      {fmt.Sprintf(failback, "144h", "48h"), "east"},
		"created again by a later sync": {fmt.Sprintf(failback, "192h", "48h"), "east"},
	}
	// A sync renews an idle group's offset in the model and on the prototype. The KIP does not promise that, so a plan does not rely on it.
	renewedWhileIdle := []string{"waits add up", "idle while the mirror runs", "stopped by a step"}
	cases := expiryCases()
	for name, x := range steps {
		t.Run(name, func(t *testing.T) {
			s, err := format.Parse(name, []byte(idleScenario+x.text+"expect committed batch "+x.on+"/orders-0=none\n"))
			if err != nil {
				t.Fatal(err)
			}
			config, err := s.Config("")
			if err != nil {
				t.Fatal(err)
			}
			r, err := runner.Run(s, runner.Options{Protocol: config})
			if err != nil {
				t.Fatal(err)
			}
			kept := len(r.Failures) == 1 && strings.HasPrefix(r.Failures[0].Text, "expect committed")
			planned, known := cases[name]
			planIsCautious := slices.Contains(renewedWhileIdle, name)
			if !known || planIsCautious && planned.expires == "" || kept != (planned.expires == "" || planIsCautious) ||
				!kept && len(r.Failures) > 0 {
				t.Errorf("the plan has the offset expire on %q, and the scenario ends with %v", planned.expires, r.Failures)
			}
		})
	}
}
