package generate

import (
	"fmt"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"mirrorsim/faults"
	"mirrorsim/model/record"
	"mirrorsim/model/setting"
	"mirrorsim/scenarios/format"
)

// neverGenerated maps what no seed has to the reason. fixedSettings has the settings.
var neverGenerated = map[string]string{
	"ResetOffsetWithEpoch.Epoch": "An epoch above 0 can be above the leader's. That is the operator's mistake, and violates client-epoch",

	"step production":   sendsNoRequest,
	"Production.Topics": sendsNoRequest,
	"Production.On":     sendsNoRequest,
	"Production.All":    sendsNoRequest,

	"Operate.All": "The parser replaces * by a list of topics, and seeds draw such lists",
}

const sendsNoRequest = "It sends no request, and states a fact that a random run does not know"

// features is a set of things that a user can write: settings, topic configs, and the fields and keywords of steps.
type features map[string]bool

func (f features) addScenario(s *format.Scenario) {
	for _, x := range s.Settings {
		f["setting "+x.Key] = true
	}
	for _, topic := range s.Topics {
		for name := range topic.Configs {
			f["config "+name] = true
		}
	}
	for _, step := range s.Steps {
		if config, ok := step.Do.(*format.Config); ok {
			f["config "+config.Key] = true
		}
		f.addStep(step)
	}
}

// addStep adds the forms of an action. Waits are left out, because they change nothing in a cluster.
func (f features) addStep(step format.Step) {
	if !slices.Contains(format.Acts(), step.Do.Keyword()) {
		return
	}
	f["step "+step.Do.Keyword()] = true
	f.addFields("When", reflect.ValueOf(step.When))
	act := reflect.ValueOf(step.Do).Elem()
	f.addFields(act.Type().Name(), act)
}

// addFields adds each field that is set. Of a small enum it adds the value, and of a number whether it is the default of -1.
func (f features) addFields(path string, v reflect.Value) {
	switch {
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			f.addFields(path+"."+v.Type().Field(i).Name, v.Field(i))
		}
	case v.IsZero():
	case v.Kind() == reflect.Uint8 && !strings.HasSuffix(path, ".API"):
		f[fmt.Sprintf("%s=%v", path, v)] = true
	case v.CanInt() && v.Int() < 0:
		f[path+"<0"] = true
	default:
		f[path] = true
	}
}

// manualExamples returns the examples of the language's manual, which have every statement and form one scenario.
func manualExamples(t *testing.T) *format.Scenario {
	t.Helper()
	var declarations, steps string
	for _, name := range []string{"runbook-reference.md", "protocol-testing.md"} {
		page, err := os.ReadFile("../../docs/" + name)
		if err != nil {
			t.Fatal(err)
		}
		above, below, _ := strings.Cut(string(page), "\n## Steps\n")
		declarations, steps = declarations+above, steps+below
	}
	var text []byte
	for _, block := range strings.Split(declarations+steps, "```scn\n")[1:] {
		lines, _, _ := strings.Cut(block, "```")
		text = append(text, lines...)
	}
	s, err := format.Parse("manual", text)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestSeedsVaryAllThatAUserCanSet(t *testing.T) {
	want := features{}
	want.addScenario(manualExamples(t))
	defaults := setting.Default()
	for _, row := range defaults.Table() {
		want["setting "+row.Key] = true
	}
	for _, name := range record.ConfigNames() {
		want["config "+name] = true
	}
	listed := maps.Clone(neverGenerated)
	for key, reason := range fixedSettings {
		listed["setting "+key] = reason
	}

	got := features{}
	for seed := range uint64(2000) {
		got.addScenario(Generate(seed, faults.Swarm))
	}
	for _, feature := range slices.Sorted(maps.Keys(want)) {
		if !got[feature] && listed[feature] == "" {
			t.Errorf("no seed has %s: generate it, or list it with a reason", feature)
		}
	}
	for feature := range listed {
		if got[feature] || !want[feature] {
			t.Errorf("%s is listed, but it is generated or does not exist", feature)
		}
	}
}
