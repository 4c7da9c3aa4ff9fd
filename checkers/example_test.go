package checkers_test

import (
	"fmt"
	"log"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

func ExampleNewSuite() {
	suite, err := checkers.NewSuite(ledger.Topology{Cluster: []id.Cluster{0}}, "assertion")
	if err != nil {
		log.Fatal(err)
	}
	suite.Observe(&event.Event{Index: 1, Kind: event.Asserted})
	suite.Finish()
	for _, v := range suite.Verdicts() {
		fmt.Println(v.Property, v.Status)
	}
	// Output: assertion violated
}
