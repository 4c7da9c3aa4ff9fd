package mirrortest

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"strings"

	"mirrorsim/scenarios/internal/fuzzrun"
	"mirrorsim/scenarios/runner"
)

// packageDir is the directory of the package under test, read before a test can change it.
var packageDir, _ = os.Getwd()

// rerun returns the line of a report that says how to repeat t. input is the name of a fuzz target's starting input, or "".
func rerun(t TB, input string) string {
	if underRapid(t) && flagValue("rapid.nofailfile") == "true" {
		return "Run go test with the -run and -rapid.seed that rapid prints above." // there is no fail file to replay
	}
	name := t.Name()
	if fuzzrun.InWorker() {
		// A worker's test name lacks the input. Go saves any failing input but a starting one, and the whole target runs the saved ones.
		name, _, _ = strings.Cut(name, "/")
		name = strings.TrimSuffix(name+"/"+input, "/")
	}
	return goTestCommand(name)
}

// goTestCommand returns the command that runs exactly the named test or benchmark, from any directory.
func goTestCommand(name string, flags ...string) string {
	words := append([]string{"go", "test", "-C", packageDir}, flags...)
	if tags := buildTags(); tags != "" {
		words = append(words, "-tags", tags)
	}
	pattern := "^" + strings.ReplaceAll(regexp.QuoteMeta(name), "/", "$/^") + "$"
	if strings.HasPrefix(name, "Benchmark") {
		words = append(words, "-run", "^$", "-bench", pattern)
	} else {
		words = append(words, "-run", pattern)
	}
	if args := ownArguments(os.Args[1:]); len(args) > 0 {
		words = append(append(words, "-args"), args...)
	}
	return shellWords(words...)
}

// shellWords quotes the words for a shell, and joins them.
func shellWords(words ...string) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = runner.Quoted(word)
	}
	return strings.Join(quoted, " ")
}

func buildTags() string {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, setting := range info.Settings {
			if setting.Key == "-tags" {
				return setting.Value
			}
		}
	}
	return ""
}

// ownArguments returns the arguments of the test binary that can change what a test does: -short, and all that are not package testing's.
func ownArguments(args []string) (own []string) {
	for i := 0; i < len(args); i++ {
		name, _, hasValue := strings.Cut(strings.TrimLeft(args[i], "-"), "=")
		f := flag.Lookup(name)
		if f == nil || !strings.HasPrefix(name, "test.") || name == "test.short" {
			own = append(own, args[i])
		} else if _, isBool := f.Value.(interface{ IsBoolFlag() bool }); !hasValue && !isBool {
			i++ // the next argument is its value
		}
	}
	return own
}

// testTempDir matches the directories that testing.T.TempDir creates.
var testTempDir = regexp.MustCompile(`/(Test|Fuzz|Benchmark)[^/]*\d/\d{3,}/`)

// outlivesTest reports whether a command can still read the file after the test has ended.
func outlivesTest(path string) bool { return !testTempDir.MatchString(filepath.ToSlash(path)) }

func flagValue(name string) string {
	if f := flag.Lookup(name); f != nil {
		return f.Value.String()
	}
	return ""
}
