package cluster

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/twmb/franz-go/pkg/kerr"
)

// apiException matches an error from Kafka in the tool's output.
var apiException = regexp.MustCompile(`org\.apache\.kafka\.common\.errors\.(\w+)Exception`)

// failures are the exceptions after which a request may still have taken effect.
var failures = map[string]*kerr.Error{"Timeout": kerr.RequestTimedOut, "UnknownServer": kerr.UnknownServerError}

// Mirrors runs the mirror tool against this cluster and returns its standard output. An error from Kafka is a *kerr.Error. Every
// refusal is kerr.InvalidRequest, because the tool's admin client replaces nearly every code with that one.
func (c *Cluster) Mirrors(ctx context.Context, args ...string) (out []byte, err error) {
	// The first call saves its loaded classes, which shortens the start of all others.
	first := false
	c.archive.Do(func() {
		first = true
		out, err = c.runTool(ctx, "-XX:ArchiveClassesAtExit=tool.jsa", args)
	})
	if first {
		return out, err
	}
	return c.runTool(ctx, "-XX:SharedArchiveFile=tool.jsa", args)
}

func (c *Cluster) runTool(ctx context.Context, flag string, args []string) ([]byte, error) {
	c.tools <- struct{}{}
	defer func() { <-c.tools }()
	ctx, cancel := context.WithTimeout(ctx, startLimit)
	defer cancel()
	cmd := c.kafka.script(ctx, c.dir, []string{flag, "-Xlog:disable"}, MirrorTool,
		append([]string{"--bootstrap-server", strings.Join(c.Addresses(), ",")}, args...))
	var out, diagnostics output
	cmd.Stdout, cmd.Stderr = &out, &diagnostics
	err := cmd.Run()
	if out.truncated {
		return nil, fmt.Errorf("%s wrote more than %d MiB", MirrorTool, maxOutput>>20)
	}
	if err == nil {
		return out.text, nil
	}
	if match := apiException.FindStringSubmatch(string(diagnostics.text)); match != nil {
		return nil, cmp.Or(failures[match[1]], kerr.InvalidRequest)
	}
	return nil, fmt.Errorf("%s: %w: %s", MirrorTool, err, cause(diagnostics.text))
}

// CreateMirror creates a mirror of source on this cluster, with additional mirror properties.
func (c *Cluster) CreateMirror(ctx context.Context, name string, source *Cluster, config map[string]string) error {
	file := name + ".properties"
	text := "bootstrap.servers=" + source.bootstrap(c.Name) + "\n" + properties(config)
	if err := os.WriteFile(filepath.Join(c.dir, file), []byte(text), 0o644); err != nil {
		return err
	}
	_, err := c.Mirrors(ctx, "--create", "--mirror", name, "--mirror-config", file)
	return err
}
