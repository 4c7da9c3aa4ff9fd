package outcome

import (
	"os"
	"testing"
)

func TestEvidenceMayHaveAVersionDirective(t *testing.T) {
	src, err := os.ReadFile("../../../findings/evidence/older-position.yaml")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := ParseEvidence(append([]byte("%YAML 1.2\n---\n"), src...)); err != nil {
		t.Error(err)
	}
}
