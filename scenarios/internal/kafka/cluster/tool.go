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

var (
	apiException = regexp.MustCompile(`org\.apache\.kafka\.common\.errors\.(\w+)Exception`)
	innerCapital = regexp.MustCompile(`\B[A-Z]`)
)

// exceptionCodes has the exceptions whose names do not spell their error codes.
var exceptionCodes = map[string]string{"InvalidMirrorState": "INVALID_CLUSTER_MIRROR_STATE", "Timeout": "REQUEST_TIMED_OUT",
	"TopicExists": "TOPIC_ALREADY_EXISTS", "InvalidConfiguration": "INVALID_CONFIG", "UnknownServer": "UNKNOWN_SERVER_ERROR"}

// Mirrors runs the mirror tool against this cluster and returns its standard output. An error from Kafka is a *kerr.Error.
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
		return nil, &kerr.Error{Message: cmp.Or(exceptionCodes[match[1]], strings.ToUpper(innerCapital.ReplaceAllString(match[1], "_$0")))}
	}
	if strings.Contains(string(diagnostics.text), "not found or has no configuration") { // the tool's own check before a start
		return nil, &kerr.Error{Message: "UNKNOWN_CLUSTER_MIRROR"}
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
