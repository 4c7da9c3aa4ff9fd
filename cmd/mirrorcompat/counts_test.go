package main

import "testing"

func TestOnlyListedCountsMayGrow(t *testing.T) {
	for message, want := range map[string]bool{
		"Kinds(mirrorsim/model/event): value changed from 79 to 91":       true,
		"Kinds(mirrorsim/model/event): value changed from 79 to 78":       false,
		"Kinds(mirrorsim/model/event): removed":                           false,
		"AdminCalled(mirrorsim/model/event): value changed from 76 to 77": false,
	} {
		if got := countGrew(message); got != want {
			t.Errorf("countGrew(%q) = %t", message, got)
		}
	}
}
