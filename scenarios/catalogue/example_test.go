package catalogue_test

import (
	"fmt"
	"log"

	"mirrorsim/scenarios/catalogue"
)

func ExampleFind() {
	file, err := catalogue.Find("F1")
	if err != nil {
		log.Fatal(err)
	}
	s, err := file.Scenario()
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(s.Name, len(s.Clusters))
	// Output: F1 2
}
