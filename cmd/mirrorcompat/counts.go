package main

import (
	"fmt"
	"slices"
)

// growths are apidiff's messages about the names that only count an enum's values. Appending a value has to raise them.
var growths = []string{
	"Kinds(mirrorsim/model/event): value changed from %d to %d",
	"ConfigKeys(mirrorsim/model/record): value changed from %d to %d",
	"SyncLists(mirrorsim/checkers).Excluded: changed from [%d]bool to [%d]bool",
	"SyncLists(mirrorsim/checkers/ledger).Excluded: changed from [%d]bool to [%d]bool",
	"Labels(mirrorsim/sim/choice): value changed from %d to %d",
	"NumReasons(mirrorsim/model/record): value changed from %d to %d",
	"Count(mirrorsim/checkers/property): value changed from %d to %d",
	"Table(mirrorsim/checkers/property): changed from [%d]Property(mirrorsim/checkers/property) to [%d]Property(mirrorsim/checkers/property)",
}

// countGrew reports whether message says that one of those counts has increased.
func countGrew(message string) bool {
	return slices.ContainsFunc(growths, func(format string) bool {
		var from, to int
		_, err := fmt.Sscanf(message, format, &from, &to)
		return err == nil && to > from
	})
}
