package findings_test

import (
	"cmp"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
)

// headline returns the wrong line that FINDINGS.md prints: the first one of the latest published revision that has any.
// In a root cause, its mended options are the whole fix.
func headline(s *format.Scenario) *format.Wrong {
	for _, revision := range []string{"aligned", "start-stop", "add-remove"} {
		if i := slices.IndexFunc(s.Wrong, func(w format.Wrong) bool { return w.Revision == revision }); i >= 0 {
			return &s.Wrong[i]
		}
	}
	return nil
}

func options(sets []format.Set) (list []string) {
	for _, s := range sets {
		list = append(list, s.Key+"="+s.Token)
	}
	return list
}

// family returns the root cause of s, followed by its variants.
func family(t *testing.T, s *format.Scenario) []*format.Scenario {
	t.Helper()
	list := []*format.Scenario{nil}
	for _, f := range findings.All() {
		switch x, root := parse(t, f.Source), cmp.Or(s.Finding.Cause, s.Name); root {
		case x.Name:
			list[0] = x
		case x.Finding.Cause:
			list = append(list, x)
		}
	}
	return list
}

// prolonged returns s with five more minutes after its last step, and then the liveness phase.
func prolonged(t *testing.T, s *format.Scenario) *format.Scenario {
	t.Helper()
	text := regexp.MustCompile(`(?m)^(wrong|((at|after) \w+ )?live)\b.*`).ReplaceAllString(string(s.AppendText(nil)), "")
	return parse(t, []byte(text+"wait 5m\nlive read-back\n"))
}

// remaining returns what is still violated if only the fix is applied to aligned, and s runs on.
func remaining(t *testing.T, s *format.Scenario, fix []format.Set) string {
	t.Helper()
	var sets []format.Set
	if w := headline(s); w != nil && w.Revision == "aligned" {
		sets = w.Sets
	}
	r := run(t, prolonged(t, s), "aligned", options(slices.Concat(sets, fix))...)
	if r.Violated() {
		return strings.Join(r.ViolatedProperties(), ", ") + ": " + r.Summary()
	}
	return ""
}

func TestEveryFixIsComplete(t *testing.T) {
	testenv.Long(t)
	eachFinding(t, func(t *testing.T, s *format.Scenario) {
		root := family(t, s)[0]
		if problem := remaining(t, s, headline(root).Mend); problem != "" {
			t.Errorf("with the fix of %s, %v: %s", root.Name, options(headline(root).Mend), problem)
		}
	})
}

// neededByFamily reports whether the fix of root is incomplete without its i-th option, or holds it as part of another fix.
func neededByFamily(t *testing.T, root *format.Scenario, i int) bool {
	t.Helper()
	fix := options(headline(root).Mend)
	for _, f := range findings.All() {
		if s := parse(t, f.Source); s.Finding.Cause == "" && s.Name != root.Name {
			if other := options(headline(s).Mend); slices.Contains(fix[1:], other[0]) && slices.Contains(other[1:], fix[i]) {
				return true
			}
		}
	}
	less := slices.Delete(slices.Clone(headline(root).Mend), i, i+1)
	return slices.ContainsFunc(family(t, root), func(s *format.Scenario) bool { return remaining(t, s, less) != "" })
}

// The first option is the finding's own. The text names every other one, and besides those only what aligned has and July lacked.
func TestFixTextNamesItsOptions(t *testing.T) {
	testenv.Long(t)
	aligned := design(t, &format.Scenario{}, "aligned").Config
	eachFinding(t, func(t *testing.T, s *format.Scenario) {
		root := family(t, s)[0]
		fix := options(headline(root).Mend)
		for _, w := range s.Wrong {
			for _, o := range w.Mend {
				if w.Revision == "aligned" && !slices.Contains(fix, o.Key+"="+o.Token) && aligned.Get(o.Key) != o.Token {
					t.Errorf("%s: the fix of %s lacks %s", &w, root.Name, o.Key)
				}
			}
		}
		if s.Finding.Cause != "" {
			return
		}
		for _, option := range fix[1:] {
			if !strings.Contains(s.Fix.Text, "`"+option+"`") {
				t.Errorf("the fix statement does not name %s", option)
			}
		}
		for _, d := range protocol.Decisions() {
			for _, token := range d.Tokens() {
				option := d.Name + "=" + token
				if strings.Contains(s.Fix.Text, "`"+option+"`") && !slices.Contains(fix, option) && aligned.Get(d.Name) != token {
					t.Errorf("the fix statement names %s, but the mended options are %v", option, fix)
				}
			}
		}
	})
}

// Two ways in which an incomplete fix of the top finding went wrong on brokers.
func TestTheFixOfAFailoverLasts(t *testing.T) {
	file, err := findings.Find("failover-with-dead-source")
	if err != nil {
		t.Fatal(err)
	}
	fix := options(headline(parse(t, file.Source)).Mend)
	for name, incomplete := range map[string]string{
		"fix-then-sync":              "stopped-sync=continue",
		"stop-of-a-refused-failback": "stop-from=mirroring-or-paused",
	} {
		source, err := os.ReadFile("testdata/" + name + ".scn")
		if err != nil {
			t.Fatal(err)
		}
		s := parse(t, source)
		if r := run(t, s, "aligned", fix...); r.Violated() {
			t.Errorf("%s: %s", name, r.Summary())
		}
		if !run(t, s, "aligned", append(slices.Clone(fix), incomplete)...).Violated() {
			t.Errorf("%s passes with %s", name, incomplete)
		}
	}
}

var javaMethod = regexp.MustCompile("`(?:[A-Z]\\w+\\.)?([a-z]+[A-Z]\\w*)`")

// A fix that names several methods can be applied in part. The evidence line of a scenario says which of them it reaches.
func TestEveryMethodOfAFixHasAScenario(t *testing.T) {
	eachFinding(t, func(t *testing.T, s *format.Scenario) {
		methods := javaMethod.FindAllStringSubmatch(s.Fix.Text, -1)
		if len(methods) < 2 {
			return
		}
		scenarios := family(t, s)
		for _, method := range methods {
			if !slices.ContainsFunc(scenarios, func(x *format.Scenario) bool { return strings.Contains(x.Evidence.Text, method[1]) }) {
				t.Errorf("the fix names %s, but neither the finding nor a variant has it as evidence", method[1])
			}
		}
	})
}
