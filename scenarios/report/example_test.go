package report_test

import (
	"bytes"
	"context"
	"fmt"
	"log"
	"strings"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/history"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/runner"
)

func ExampleEvent() {
	e := event.Event{Index: 9, At: 2 * id.Second, Kind: event.Crashed}
	fmt.Println(e)
	fmt.Println(report.Event(&e, &id.Names{Nodes: []string{"a0"}}))
	// Output:
	// #9 2s node 0 crashed: cause process-crash
	//       2.000s  a0             crashes
}

func ExampleTell() {
	file, err := catalogue.Find("F1")
	if err != nil {
		log.Fatal(err)
	}
	s, err := file.Scenario()
	if err != nil {
		log.Fatal(err)
	}
	text, err := report.Tell(s.Name, s, &runner.Design{Revision: "hardened"})
	if err != nil {
		log.Fatal(err)
	}
	heading, _, _ := strings.Cut(text, "\n")
	fmt.Println(heading)
	// Output: F1: --protocol hardened
}

func ExampleCheckHistory() {
	file, err := catalogue.Find("F1")
	if err != nil {
		log.Fatal(err)
	}
	s, err := file.Scenario()
	if err != nil {
		log.Fatal(err)
	}
	var buffer bytes.Buffer
	w := history.NewWriter(&buffer, "example")
	if _, err := runner.Run(s, runner.Options{History: w}); err != nil {
		log.Fatal(err)
	}
	if err := w.Close(); err != nil {
		log.Fatal(err)
	}
	checked, err := report.CheckHistory(context.Background(), "F1.history", &buffer, false)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(checked.Verdict())
	// Output: holds
}
