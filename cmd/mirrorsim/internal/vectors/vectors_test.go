package vectors

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/go-json-experiment/json"
	"github.com/google/go-cmp/cmp"
)

// A port depends on these bytes. Change the hash only for a deliberate change of a rule or of the inputs.
func TestVectorsArePinned(t *testing.T) {
	const want = "20274 lines, SHA-256 085bbcaa84568dca4d8f6c6e72294b54b6051dd1606343d776ed1ecb13d368dc"
	var out bytes.Buffer
	if err := Write(&out); err != nil {
		t.Fatal(err)
	}
	if got := fmt.Sprintf("%d lines, SHA-256 %x", bytes.Count(out.Bytes(), []byte("\n")), sha256.Sum256(out.Bytes())); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

type testedRule interface {
	ruleName() string
	recompute(line string) ([]byte, error)
}

func (r rule[In, Out]) ruleName() string { return r.name }

// recompute parses a vector and prints it with the results of package kip1279.
func (r rule[In, Out]) recompute(line string) ([]byte, error) {
	var v vector[In, Out]
	if err := json.Unmarshal([]byte(line), &v, json.RejectUnknownMembers(true)); err != nil {
		return nil, err
	}
	v.Want = r.results(v.Input)
	return json.Marshal(v)
}

func rulesByName() map[string]testedRule {
	byName := map[string]testedRule{}
	for _, r := range rules() {
		byName[r.(testedRule).ruleName()] = r.(testedRule)
	}
	return byName
}

// Each line has exactly the keys of a computed vector, and the same results.
func TestNamedVectors(t *testing.T) {
	byName := rulesByName()
	for line := range strings.Lines(named) {
		var head struct {
			Rule string `json:"rule"`
			Name string `json:"name"`
		}
		if err := json.Unmarshal([]byte(line), &head); err != nil || byName[head.Rule] == nil {
			t.Fatalf("no rule for %s: %v", line, err)
		}
		t.Run(head.Name, func(t *testing.T) {
			computed, err := byName[head.Rule].recompute(line)
			if err != nil {
				t.Fatal(err)
			}
			if d := cmp.Diff(strings.TrimSpace(line), string(computed)); d != "" {
				t.Errorf("(-named.jsonl +package kip1279):\n%s", d)
			}
		})
	}
}

func TestEveryRuleIsDocumented(t *testing.T) {
	page, err := os.ReadFile("doc.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range rules() {
		if name := r.(testedRule).ruleName(); !bytes.Contains(page, []byte("\n//   - "+name+": ")) {
			t.Errorf("doc.go does not list the rule %s", name)
		}
	}
}
