package main

import (
	"fmt"
	"runtime"
	"runtime/debug"

	"github.com/spf13/cobra"

	"mirrorsim/scenarios/runner"
)

// versionTemplate calls version only for --version, because the simulation version costs one run of each revision.
const versionTemplate = "{{.DisplayName}} version {{version}}\n"

func init() { cobra.AddTemplateFunc("version", version) }

// version is the text of --version: the release, the simulation version, the commit if the build recorded it, and the platform.
func version() string {
	commit := ""
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, s := range info.Settings {
			switch {
			case s.Key == "vcs.revision":
				commit += fmt.Sprintf("commit %.12s, ", s.Value)
			case s.Key == "vcs.modified" && s.Value == "true":
				commit += "modified, "
			}
		}
	}
	return fmt.Sprintf("%s (simulation %s, %s%s %s/%s)", runner.Version, runner.SimulationVersion(), commit,
		runtime.Version(), runtime.GOOS, runtime.GOARCH)
}
