package main

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
	"go.uber.org/goleak"

	"mirrorsim/cmd/dev/overlay"
	"mirrorsim/scenarios/catalogue"
)

// built is the one build that the tests share, because each other set of defects would compile most of the tree again.
type built struct {
	stored, coreRules, scored []*defect // of checkers/defects, of testdata/core-rules, and of scoredDefects
	all                       []*proof
	prover                    *prover
}

// defects returns all defects of the build.
func (x *built) defects() []*defect { return slices.Concat(x.stored, x.coreRules, x.scored) }

// buildDir is empty until a test needs the build.
var buildDir string

var build = sync.OnceValues(func() (*built, error) {
	root, err := moduleRoot()
	if err != nil {
		return nil, err
	}
	x := &built{}
	if buildDir, err = os.MkdirTemp("", "mirrorsim-proof"); err != nil {
		return nil, err
	}
	// That these tests depend on the command, which they only build, go test learns from a look at its files.
	sources, err := filepath.Glob(filepath.Join(root, "cmd/mirrorsim/*.go"))
	if err != nil {
		return nil, err
	}
	for _, file := range sources {
		if _, err := os.ReadFile(file); err != nil {
			return nil, err
		}
	}
	if x.stored, err = readDefects(root); err != nil {
		return nil, err
	}
	if x.coreRules, err = readBatch("testdata/core-rules"); err != nil {
		return nil, err
	}
	if x.scored, err = scoredDefects(buildDir); err != nil {
		return nil, err
	}
	if x.all, err = proofs(root, x.stored); err != nil {
		return nil, err
	}
	x.prover, err = newProver(root, buildDir, x.defects())
	return x, err
})

func TestMain(m *testing.M) {
	flag.Parse()
	code := m.Run()
	if buildDir != "" {
		_ = os.RemoveAll(buildDir)
	}
	if code == 0 {
		if err := goleak.Find(); err != nil {
			fmt.Fprintln(os.Stderr, err)
			code = 1
		}
	}
	os.Exit(code)
}

func setUp(t *testing.T) *built {
	t.Helper()
	if testing.Short() {
		t.Skip("builds mirrorsim with every defect")
	}
	x, err := build()
	if err != nil {
		t.Fatal(err)
	}
	return x
}

// Every property has a proof, and every proof is caught.
func TestProofs(t *testing.T) {
	x := setUp(t)
	for _, id := range withoutProof(x.all) {
		t.Errorf("nothing is known that breaks %s", id)
	}
	outcomes, err := x.prover.prove(x.all)
	if err != nil {
		t.Fatal(err)
	}
	for _, o := range outcomes {
		t.Run(o.property+"/"+o.wrong(), func(t *testing.T) {
			if o.failed != "" {
				t.Error(o.failed)
			}
		})
	}
}

// What is no proof is told from what is one, and a property that nothing breaks is not passed over.
func TestNotCaught(t *testing.T) {
	x := setUp(t)
	find := func(name string) *defect {
		for _, d := range x.stored {
			if d.name == name {
				return d
			}
		}
		t.Fatalf("no defect %s", name)
		return nil
	}
	aborted := find("shows-aborted")
	for _, c := range []struct {
		name string
		p    proof
		want string
	}{
		{"caught as another property", proof{property: "durability", scenario: aborted.scenario, defect: aborted},
			"not violated; instead: transaction-isolation violated"},
		{"a scenario that never comes to it", proof{property: "transaction-isolation", scenario: "E1", defect: aborted},
			"not violated; instead: everything holds"},
		{"a scenario that falls anyway", proof{property: "log-matching", scenario: "scenarios/decisions/D12-none.scn",
			sets: []string{"marker=none"}}, "the baseline run is violated: log-matching violated; replicas-aligned violated"},
		{"an excused violation", proof{property: "durability", scenario: "E3", defect: aborted},
			"not violated; instead: durability not-promised"},
		{"a run that is repeatable", proof{property: "determinism", scenario: "F1", defect: aborted}, "20 runs had the same hash, "},
	} {
		t.Run(c.name, func(t *testing.T) {
			list, err := x.prover.prove([]*proof{&c.p})
			if err != nil {
				t.Fatal(err)
			}
			if !strings.HasPrefix(list[0].failed, c.want) {
				t.Errorf("%q, want %q", list[0].failed, c.want)
			}
			var table strings.Builder
			printTable(&table, list, []string{"no-loop"})
			for _, want := range []string{"NOT CAUGHT", c.want, "no-loop                NO PROOF", "0 of 1 expected violations caught"} {
				if !strings.Contains(table.String(), want) {
					t.Errorf("no %q in\n%s", want, &table)
				}
			}
		})
	}
	others := slices.DeleteFunc(slices.Clone(x.all), func(p *proof) bool { return p.property == x.all[0].property })
	if list := withoutProof(others); !slices.Equal(list, []string{x.all[0].property}) {
		t.Errorf("without the proofs of %s these are missed: %v", x.all[0].property, list)
	}
}

// The command as a person calls it, for one defect.
func TestProve(t *testing.T) {
	x := setUp(t)
	var out strings.Builder
	caught, err := proveAmong(&out, x.prover.root, x.defects(), []string{"shows-aborted"}, true)
	if err != nil || !caught {
		t.Fatalf("%v %v\n%s", caught, err, &out)
	}
	wants := []string{
		"VIOLATED transaction-isolation (consumers affected): ",
		"transaction-isolation  ok ",
		"1 of 1 expected violations caught",
	}
	for _, want := range wants {
		if !strings.Contains(out.String(), want) {
			t.Errorf("no %q in\n%s", want, &out)
		}
	}
	_, err = prove(&out, []string{"shows-abortd"}, false)
	if err == nil || !strings.HasPrefix(err.Error(), `unknown name "shows-abortd"; want `) {
		t.Errorf("%v", err)
	}
}

func TestParseDefect(t *testing.T) {
	const good = "# Why.\nfile f.go\nscenario d\nviolates durability\n--- old\n\ta()\n--- new\n\tb()\n"
	d, err := parseDefect(defectsDir+"/d.defect", good)
	if err != nil || d.scenario != "checkers/defects/d.scn" || d.old != "\ta()\n" || d.new != "\tb()\n" {
		t.Fatalf("%v %+v", err, d)
	}
	for _, c := range []struct{ name, text, want string }{
		{"no new text", strings.Replace(good, "--- new", "--- now", 1), "d.defect: missing --- old or --- new section"},
		{"unknown word", strings.Replace(good, "file f.go", "files f.go", 1), `d.defect:2: unknown keyword "files"; want #, file, `},
		{"no property", strings.Replace(good, "violates durability\n", "", 1), "both or neither of scenario and violates"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if _, err := parseDefect(defectsDir+"/d.defect", c.text); err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("%v, want %s", err, c.want)
			}
		})
	}
	t.Run("unknown property", func(t *testing.T) {
		d := &defect{name: "d", scenario: "F1", violates: "endurance"}
		_, err := proofs(repoRoot, []*defect{d})
		if err == nil || !strings.Contains(err.Error(), `unknown property "endurance"`) {
			t.Errorf("%v", err)
		}
	})
	t.Run("text that is not there", func(t *testing.T) {
		d := &defect{name: "d", file: "model/assert/assert.go", old: "\tnothing of it()\n", new: "\n"}
		_, err := buildWrong(repoRoot, t.TempDir(), []*defect{d})
		if err == nil || !strings.Contains(err.Error(), "occurs 0 times in model/assert/assert.go") {
			t.Errorf("%v", err)
		}
	})
}

// The scenarios of defects and options are as the printer prints them, and each is used.
func TestScenarioFiles(t *testing.T) {
	used := map[string]bool{}
	for _, p := range readProofs(t) {
		used[p.scenario] = true
	}
	for _, dir := range []string{defectsDir, optionsDir} {
		paths, err := filepath.Glob(filepath.Join(repoRoot, dir, "*.scn"))
		if err != nil || len(paths) == 0 {
			t.Fatalf("%v: %d files in %s", err, len(paths), dir)
		}
		for _, path := range paths {
			name := dir + "/" + filepath.Base(path)
			source, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			s, err := catalogue.File{Path: name, Source: source}.Scenario()
			if err != nil {
				t.Fatal(err)
			}
			if d := cmp.Diff(string(s.AppendText(nil)), string(source)); d != "" {
				t.Errorf("%s is not what the printer gives (-printed +file):\n%s", name, d)
			}
			if s.Name != strings.TrimSuffix(filepath.Base(path), ".scn")+minimizedSuffix || !used[name] {
				t.Errorf("%s holds %s, used %v", name, s.Name, used[name])
			}
		}
	}
}

// A map range in the model is refused by lint too.
func TestLintSeesTheMapRange(t *testing.T) {
	x := setUp(t)
	for _, d := range x.stored {
		if d.violates != "determinism" {
			continue
		}
		o := planted{overlay.New(x.prover.root)}
		if err := o.Replace(d.file, d.old, d.new); err != nil {
			t.Fatal(err)
		}
		list, err := o.Write(t.TempDir())
		if err != nil {
			t.Fatal(err)
		}
		cmd := exec.Command("go", "run", "./cmd/dev/lint", "-overlay", list, "./"+filepath.Dir(d.file))
		cmd.Dir = x.prover.root
		out, err := cmd.CombinedOutput()
		if err == nil || !strings.Contains(string(out), filepath.Base(d.file)) || !strings.Contains(string(out), "map") {
			t.Errorf("lint lets %s pass: %v\n%s", d.name, err, out)
		}
	}
}
