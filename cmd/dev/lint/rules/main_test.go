package rules

import (
	"context"
	"go/build"
	"log"
	"os/exec"
	"strings"
	"testing"
)

// TestMain tells the importer where the standard library is. A binary that was built with -trimpath does not know.
func TestMain(m *testing.M) {
	root, err := exec.CommandContext(context.Background(), "go", "env", "GOROOT").Output()
	if err != nil {
		log.Fatalf("go env GOROOT: %v", err)
	}
	build.Default.GOROOT = strings.TrimSpace(string(root))
	m.Run()
}
