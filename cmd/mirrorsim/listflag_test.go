package main

import (
	"strings"
	"testing"
)

func TestRepeatedListFlagAccumulates(t *testing.T) {
	for path, flags := range map[string][]string{
		"compare": {"protocols"}, "sweep": {"protocol"}, "plan import": {"source-bootstrap", "mirror-bootstrap"},
	} {
		for _, name := range flags {
			c, _, err := rootCommand(new(bool)).Find(strings.Fields(path))
			noError(t, err)
			noError(t, c.ParseFlags([]string{"--" + name, "a,b", "--" + name + "=c"}))
			if got := c.Flag(name).Value.String(); got != "a,b,c" {
				t.Errorf("%s --%s is %q", path, name, got)
			}
		}
	}
}

func TestRepeatedRevisionsAreAllRun(t *testing.T) {
	wantInOrder(t, wantExit(t, 0, "compare --count 1 --protocols first --protocols hardened", ""), "first", "hardened")
	wantInOrder(t, wantExit(t, 0, "sweep --count 2 --protocol first --protocol hardened", ""), "first", "hardened")
	wantExit(t, 2, "sweep --protocol hardened --protocol hardened", "listed twice")
	wantExit(t, 2, "sweep --protocol= --protocol hardened", "empty")
}
