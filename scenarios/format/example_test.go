package format_test

import (
	"fmt"
	"log"

	"mirrorsim/scenarios/format"
)

func ExampleParse() {
	s, err := format.Parse("small.scn", []byte("scenario small\ncluster A brokers=3\n"))
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(s.Name, s.Clusters[0].Brokers)
	// Output: small 3
}
