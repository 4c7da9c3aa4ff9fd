package kipsteps_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strconv"
	"testing"

	"mirrorsim/checkers/internal/checks/kipsteps"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/protocol"
)

func TestReplacedStepsAreSkipped(t *testing.T) {
	set := func(decision, token string) func(*protocol.Config) {
		return func(c *protocol.Config) {
			if err := c.Set(decision, token); err != nil {
				t.Fatal(err)
			}
		}
	}
	rules := func(r protocol.Rules) func(*protocol.Config) { return func(c *protocol.Config) { c.Rules = &r } }
	wrongOffset := rules(protocol.Rules{TruncationOffset: func(protocol.TruncationInput) int64 { return 1 }})
	wrongLME := rules(protocol.Rules{LastMirroredEpoch: func(in protocol.StopInput) int32 { return in.Default + 1 }})
	noBump := rules(protocol.Rules{BumpEpoch: func(protocol.StopInput) int32 { return 0 }})
	for name, test := range map[string]struct {
		scenario string
		change   func(*protocol.Config)
		skipped  string // the name of a step that is left without any check, if there is one
	}{
		"rewritten epochs": {"N5", set("batch-epoch", "rewrite"), "keep the batch's leader epoch"},
		"no LME":           {"F1", set("marker", "none"), ""},
		"another order":    {"N5", set("stop-order", "reset,transactions,bump,record,fetchers"), ""},
		"a wrong offset":   {"F1", wrongOffset, ""},
		"a wrong LME":      {"N5", wrongLME, ""},
		"no bump":          {"N5", noBump, "bump the leader epoch"},
		"another leader":   {"F1", func(c *protocol.Config) { c.Leader = protocol.KIPLeader() }, "truncate to the LME"},
	} {
		t.Run(name, func(t *testing.T) {
			v, exercised := record(t, test.scenario, "start-stop", test.change).judge(t)
			if v.Status != property.Holds {
				t.Errorf("kip-step: %+v", v)
			}
			if slices.ContainsFunc(exercised, func(s kipsteps.Step) bool { return s.Name == test.skipped }) {
				t.Errorf("the step %q was checked", test.skipped)
			}
		})
	}
}

func TestNothingIsCheckedWithoutOptions(t *testing.T) {
	h := record(t, "N3", "start-stop")
	h.topology.Options = nil
	if v, _ := h.judge(t); v.Status != property.NotExercised {
		t.Errorf("kip-step: %v", v.Status)
	}
}

func TestMissingKindOfEventViolatesNothing(t *testing.T) {
	for _, name := range []string{"N1", "N3", "N5", "N7", "N10", "S1", "S2", "L2", "L4"} {
		for _, revision := range []string{"add-remove", "hardened"} {
			h := record(t, name, revision)
			h.topology.MayLackEvents = true
			var kinds []event.Kind
			for _, e := range h.events {
				if !slices.Contains(kinds, e.Kind) && e.Kind != event.TopicCreated && e.Kind != event.PartitionChanged { // a file must have these
					kinds = append(kinds, e.Kind)
				}
			}
			for _, k := range kinds {
				if v, _ := h.without(k).judge(t); v.Status == property.Violated {
					t.Errorf("%s under %s without %v: %s", name, revision, k, v.Violations[0].Sentence)
				}
			}
		}
	}
}

// A recorded history shows only later that it has the kinds of event which an early violation depends on.
func TestRecordedHistoryKeepsAnEarlyViolation(t *testing.T) {
	h := record(t, "N3", "start-stop")
	h.topology.MayLackEvents = true
	first := slices.IndexFunc(h.events, func(e event.Event) bool { return e.Kind == event.Aligned })
	h.events = slices.Delete(h.events, first, first+1)
	if v, _ := h.judge(t); v.Status != property.Violated {
		t.Errorf("kip-step: %v", v.Status)
	}
}

// A misspelled option would skip its check in every run.
func TestOptionsExist(t *testing.T) {
	files, err := filepath.Glob("*.go")
	if err != nil {
		t.Fatal(err)
	}
	checked := 0
	for _, name := range files {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			words := optionArguments(node)
			for i := 1; i < len(words) && words[0] != "leader"; i++ {
				checked++
				if err := new(protocol.Config).Set(words[0], words[i]); err != nil {
					t.Errorf("%s: %v", name, err)
				}
			}
		}
	}
	if checked == 0 {
		t.Error("found no call of option")
	}
}

// optionArguments returns the decision and the tokens if node is a call of judge.option.
func optionArguments(node ast.Node) (words []string) {
	call, ok := node.(*ast.CallExpr)
	if !ok {
		return nil
	}
	if method, ok := call.Fun.(*ast.SelectorExpr); !ok || method.Sel.Name != "option" {
		return nil
	}
	for _, argument := range call.Args {
		word, _ := strconv.Unquote(argument.(*ast.BasicLit).Value)
		words = append(words, word)
	}
	return words
}
