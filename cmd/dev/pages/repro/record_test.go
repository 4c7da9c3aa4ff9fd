package repro

import (
	"flag"
	"os"
	"os/exec"
	"strings"
	"testing"
)

var (
	kafkaHome = flag.String("kafka-home", "", "the Kafka directory in which TestRecord runs the steps")
	toRecord  = flag.String("finding", "", "the finding whose steps TestRecord runs")
)

// TestRecord feeds the commands to bash as if they were pasted, and adds the output to the runs of the same commands.
func TestRecord(t *testing.T) {
	if *kafkaHome == "" {
		t.Skip("needs -kafka-home and -finding")
	}
	steps := recordedSteps(t, *toRecord)
	bash := exec.Command("bash")
	bash.Dir, bash.Stdin = *kafkaHome, strings.NewReader(Preamble+steps.Block)
	output, _ := bash.CombinedOutput() // the last command may fail because of the flaw
	text := steps.header() + string(output)
	if earlier, _ := os.ReadFile(recordingPath(*toRecord)); strings.HasPrefix(string(earlier), steps.header()) {
		text = string(earlier) + text
	}
	if _, err := steps.parseRecording(text); err != nil {
		t.Fatalf("%v\n%s\n%s", err, steps.Block, output)
	}
	if err := os.WriteFile(recordingPath(*toRecord), []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}
