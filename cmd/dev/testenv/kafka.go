package testenv

import (
	_ "embed"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

//go:embed pom.xml
var pom []byte

// StockKafka returns a directory with the jars of an Apache Kafka release in libs. It skips the test under -short or without Maven.
func StockKafka(t testing.TB) string {
	t.Helper()
	Long(t)
	if _, err := exec.LookPath("mvn"); err != nil {
		t.Skip("needs Maven and Java 17")
	}
	const goal = "org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies"
	mvn := exec.Command("mvn", "-B", "-q", goal, "-DoutputDirectory=libs")
	mvn.Dir = t.TempDir()
	if err := os.WriteFile(filepath.Join(mvn.Dir, "pom.xml"), pom, 0o644); err != nil {
		t.Fatal(err)
	}
	if out, err := mvn.CombinedOutput(); err != nil {
		t.Fatalf("mvn: %v\n%s", err, out)
	}
	return mvn.Dir
}
