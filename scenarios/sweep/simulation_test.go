package sweep

import (
	"crypto/sha256"
	"flag"
	"fmt"
	"go/scanner"
	"go/token"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/runner"
)

var update = flag.Bool("update", false, "rewrite sources.sum")

// The digest covers the tokens of this package and of every package of the module that it imports. Comments, formatting, tests
// and the command line do not count.
func TestSourceDigest(t *testing.T) {
	testenv.Long(t)
	const files = `{{if and .Module .Module.Main}}{{range .GoFiles}}{{$.Dir}}/{{.}}{{"\n"}}{{end}}{{end}}`
	list, err := exec.Command("go", "list", "-deps", "-f", files, ".").Output()
	if err != nil {
		t.Fatal(err)
	}
	h := sha256.New()
	for _, name := range slices.Sorted(strings.Lines(string(list))) {
		src, err := os.ReadFile(strings.TrimSpace(name))
		if err != nil {
			t.Fatal(err)
		}
		var s scanner.Scanner
		s.Init(token.NewFileSet().AddFile(name, -1, len(src)), src, nil, 0)
		for _, tok, text := s.Scan(); tok != token.EOF; _, tok, text = s.Scan() {
			fmt.Fprintln(h, tok, text)
		}
	}
	digest := fmt.Sprintf("%x", h.Sum(nil)[:4])
	if *update {
		if err := os.WriteFile("../runner/sources.sum", []byte(digest+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if !strings.HasPrefix(runner.SimulationVersion(), digest+"-") {
		t.Error("the simulation's code changed, so its version must change: run go generate ./scenarios/runner")
	}
}
