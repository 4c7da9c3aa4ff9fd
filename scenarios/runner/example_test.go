package runner_test

import (
	"context"
	"fmt"
	"log"

	"mirrorsim/faults"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
)

func ExampleRun() {
	file, err := catalogue.Find("F1")
	if err != nil {
		log.Fatal(err)
	}
	s, err := file.Scenario()
	if err != nil {
		log.Fatal(err)
	}
	result, err := runner.Run(s, runner.Options{}.WithSeed(1))
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(result.Verdict())
	// Output: holds
}

func ExampleChoose() {
	design, err := runner.Choose(nil, "aligned", []string{"abort-failure=retry"})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(design.Flags())
	// Output: --protocol aligned --set abort-failure=retry
}

func ExampleRecord() {
	s := generate.Generate(7, faults.None)
	_, recording, err := runner.Record(s, nil, runner.Options{}.WithSeed(7))
	if err != nil {
		log.Fatal(err)
	}
	replay, err := recording.Replay(runner.Options{})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("identical:", replay.Differs == nil)
	// Output: identical: true
}

func ExampleVerify() {
	file, err := catalogue.Find("F1")
	if err != nil {
		log.Fatal(err)
	}
	s, err := file.Scenario()
	if err != nil {
		log.Fatal(err)
	}
	checks, err := runner.Verify(context.Background(), s.Name, s, nil, 1)
	if err != nil {
		log.Fatal(err)
	}
	for _, c := range checks {
		fmt.Println(c.Result.Verdict())
	}
	// Output:
	// holds
	// holds
}
