package main

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// equivalentFile has the mutants that no check can notice, each by its key, with the reason in the lines below it that begin
// with a tab.
const equivalentFile = "cmd/dev/mutants/EQUIVALENT.txt"

// readEquivalent are the reasons by key. The error names the line.
func readEquivalent(root string) (map[string]string, error) {
	text, err := os.ReadFile(filepath.Join(root, equivalentFile))
	if err != nil {
		return nil, err
	}
	return parseReasons(equivalentFile, text)
}

// parseReasons reads a file in the format of equivalentFile.
func parseReasons(file string, text []byte) (map[string]string, error) {
	reasons, key, at := map[string]string{}, "", 0
	missing := func() error {
		if key != "" && reasons[key] == "" {
			return fmt.Errorf("%s:%d: missing reason; add it on the next line, indented with a tab", file, at)
		}
		return nil
	}
	for i, line := range strings.Split(string(bytes.TrimRight(text, "\n")), "\n") {
		reason, indented := strings.CutPrefix(line, "\t")
		switch {
		case line == "" || strings.HasPrefix(line, "#"):
		case indented && key == "":
			return nil, fmt.Errorf("%s:%d: a reason without a mutant above it", file, i+1)
		case indented:
			reasons[key] = strings.TrimSpace(reasons[key] + " " + reason)
		default:
			if err := missing(); err != nil {
				return nil, err
			}
			if key, at = line, i+1; reasons[key] != "" {
				return nil, fmt.Errorf("%s:%d: duplicate mutant", file, i+1)
			}
		}
	}
	return reasons, missing()
}
