package main

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"
)

func main() {
	line, err := goTestArguments(os.DirFS("."))
	if err != nil {
		fmt.Fprintln(os.Stderr, "picktests:", err)
		os.Exit(2)
	}
	fmt.Println(line)
}

// goTestArguments returns the -run flag and the packages of the marked tests. Finding none is an error, because an empty run would pass.
func goTestArguments(root fs.FS) (string, error) {
	tests, err := markedTests(root)
	if err != nil {
		return "", err
	}
	if len(tests) == 0 {
		return "", errors.New("no test is marked " + raceMark)
	}
	names, packages := map[string]bool{}, map[string]bool{}
	for _, test := range tests {
		names[test.name] = true
		packages[test.pkg] = true
	}
	return fmt.Sprintf("-run=^(%s)$ %s", joinSorted(names, "|"), joinSorted(packages, " ")), nil
}

func joinSorted(set map[string]bool, separator string) string {
	return strings.Join(slices.Sorted(maps.Keys(set)), separator)
}
