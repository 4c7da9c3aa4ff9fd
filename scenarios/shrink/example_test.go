package shrink_test

import (
	"context"
	"fmt"
	"log"

	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/shrink"
)

func ExampleShrink() {
	file, err := catalogue.Find("F4")
	if err != nil {
		log.Fatal(err)
	}
	s, err := file.Scenario()
	if err != nil {
		log.Fatal(err)
	}
	design, err := runner.Choose(s, "start-stop", []string{"marker=none"})
	if err != nil {
		log.Fatal(err)
	}
	small, err := shrink.Shrink(context.Background(), s, shrink.ShrinkOptions{Design: design, Runs: 30})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(small.Problem.Property, small.After.Steps < small.Before.Steps)
	// Output: log-matching true
}

func ExampleDoom() {
	file, err := catalogue.Find("F4")
	if err != nil {
		log.Fatal(err)
	}
	s, err := file.Scenario()
	if err != nil {
		log.Fatal(err)
	}
	design, err := runner.Choose(s, "start-stop", []string{"marker=none"})
	if err != nil {
		log.Fatal(err)
	}
	point, err := shrink.Doom(context.Background(), s.Name, s, shrink.DoomOptions{Design: design, Runs: 2})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(point.Property, point.FirstDoomed != nil)
	// Output: log-matching true
}
