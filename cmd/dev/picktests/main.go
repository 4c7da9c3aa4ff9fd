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

var suites = map[string]func(*module) []symbol{
	"long": longTests,
	"race": raceTests,
}

func main() {
	line, err := goTestArguments(os.DirFS("."), os.Args[1:])
	if err != nil {
		fmt.Fprintln(os.Stderr, "picktests:", err)
		os.Exit(2)
	}
	fmt.Println(line)
}

// goTestArguments returns the -run flag and the packages of the suite that args names. An empty suite is an error, because it would pass.
func goTestArguments(root fs.FS, args []string) (string, error) {
	if len(args) != 1 || suites[args[0]] == nil {
		return "", errors.New("want one argument: long or race")
	}
	m, err := readModule(root)
	if err != nil {
		return "", err
	}
	names, packages := map[string]bool{}, map[string]bool{}
	for _, test := range suites[args[0]](m) {
		names[test.name] = true
		packages[test.pkg] = true
	}
	if len(names) == 0 {
		return "", fmt.Errorf("the %s suite has no test", args[0])
	}
	return fmt.Sprintf("-run=^(%s)$ %s", joinSorted(names, "|"), joinSorted(packages, " ")), nil
}

func joinSorted(set map[string]bool, separator string) string {
	return strings.Join(slices.Sorted(maps.Keys(set)), separator)
}
