package findings_test

import (
	"fmt"
	"log"
	"path"

	"mirrorsim/scenarios/findings"
)

func ExampleFind() {
	file, err := findings.Find(findings.All()[0].Name)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(path.Dir(file.Path))
	// Output: findings
}
