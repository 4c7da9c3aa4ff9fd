package plan

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/kafka/admin"
	"mirrorsim/scenarios/internal/kafka/snapshot"
	"mirrorsim/scenarios/plan/internal/planwriter"
	"mirrorsim/scenarios/textfile"
)

// ImportOptions say how to read two clusters: from the saved output of Kafka's tools, or from running brokers.
type ImportOptions struct {
	// Source and Mirror are files or directories with the output of kafka-topics --describe, of kafka-get-offsets (with
	// "earliest" or "latest" in the file name), of kafka-consumer-groups, kafka-streams-groups and kafka-cluster-mirrors --describe,
	// and with partition directories that hold a leader-epoch-checkpoint. Only topics and offsets are required.
	// A source that is not given is taken to be down, provided that Mirror has the mirror states or State is FAILED.
	Source, Mirror []string
	// State is MIRRORING, PAUSED, STOPPED or FAILED. It applies to the partitions that have no saved mirror state.
	// If it is empty, the plan lists their state as unknown.
	State string

	// SourceBootstrap and MirrorBootstrap are comma-separated lists of HOST:PORT. A cluster that has one is read from its brokers,
	// and only its mirror states come from saved output. If the source accepts no connection, all its saved output is used.
	SourceBootstrap, MirrorBootstrap string
	// SourceConfig and MirrorConfig are Kafka client properties files with TLS and SASL settings. Empty means plaintext.
	SourceConfig, MirrorConfig string
	// Sample is the time between two readings of a running cluster, which give its rates. If it is zero, rates are unknown.
	Sample time.Duration
}

// ImportReport is the result of plan import as JSON, schema mirrorsim.import/1.
type ImportReport struct {
	Schema  string   `json:"schema"`  // mirrorsim.import/1
	Plan    string   `json:"plan"`    // the plan file, in YAML
	Missing []string `json:"missing"` // the facts that the import could not learn
}

// Import calls ImportContext with the background context.
func Import(o ImportOptions) (*ImportReport, error) { return ImportContext(context.Background(), o) }

// ImportContext writes a plan for two clusters. Its steps are a failover of the topics that are mirrored from Source to Mirror,
// or a failback if they are all STOPPED. Topics that are mirrored the other way keep their direction.
// It changes nothing on a running cluster.
func ImportContext(ctx context.Context, o ImportOptions) (*ImportReport, error) {
	state := strings.ToUpper(o.State)
	if known := []string{"MIRRORING", "PAUSED", "STOPPED", "FAILED"}; state != "" && !slices.Contains(known, state) {
		return nil, &format.InputError{Word: clip(o.State), Message: "--state " + clip(o.State) + ": not a state to import", Want: known}
	}
	source := &importSide{flag: "--source", paths: o.Source, bootstrap: o.SourceBootstrap}
	mirror := &importSide{flag: "--mirror", paths: o.Mirror, bootstrap: o.MirrorBootstrap}
	ctx, closeClients := context.WithCancel(ctx)
	defer closeClients()
	if err := cmp.Or(source.open(ctx, o.SourceConfig), mirror.open(ctx, o.MirrorConfig)); err != nil {
		return nil, err
	}
	in := planwriter.Input{State: state, Configs: simulatedConfigs, States: states}
	in.SourceDown = o.Source == nil && source.client == nil && (mirror.States != nil || state == "FAILED")
	if in.SourceDown {
		source.Gap("", "every broker is taken to be down, since no output was given: give --source or --source-bootstrap if one is up")
	} else if err := source.complete(); err != nil {
		return nil, err
	}
	if err := mirror.complete(); err != nil {
		return nil, err
	}
	checkDistinct(source, mirror)
	if err := readRunning(ctx, source, mirror, o.Sample); err != nil {
		return nil, err
	}
	snapshot.ExpandNames(source.Cluster)
	snapshot.ExpandNames(mirror.Cluster)
	in.Source, in.Mirror, in.SourceDown = source.Cluster, mirror.Cluster, in.SourceDown || source.down
	text, missing, err := planwriter.Write(in)
	if err == nil {
		_, err = Parse("the imported plan", []byte(text))
	}
	if err != nil {
		return nil, err
	}
	return &ImportReport{Schema: "mirrorsim.import/1", Plan: text, Missing: missing}, nil
}

// importSide is one cluster of an import.
type importSide struct {
	*snapshot.Cluster // the saved output, until the brokers are read
	flag, bootstrap   string
	paths             []string
	client            *admin.Client // nil without a bootstrap server
	earlier           *snapshot.Cluster
	down              bool
}

// brokerAddress skips a listener name such as PLAINTEXT://, as Kafka's client does.
var brokerAddress = regexp.MustCompile(`^(?:[\w.%-]*://)?\[?([^\[\]@/]+)\]?:(\d+)$`)

// open reads the files of a side. It does not connect.
func (s *importSide) open(ctx context.Context, config string) (err error) {
	if s.Cluster, err = snapshot.ReadSaved(s.paths); err != nil {
		return fileError(s.flag, err, "saved tool output and log directories")
	}
	if s.bootstrap == "" {
		if config != "" {
			return &format.InputError{Word: config, Message: s.flag + "-config " + config + ": there is no cluster to connect to",
				Want: []string{s.flag + "-bootstrap HOST:PORT"}}
		}
		return nil
	}
	servers := regexp.MustCompile(`,+`).Split(strings.Trim(strings.ReplaceAll(s.bootstrap, " ", ""), ","), -1) // at least one
	for i, server := range servers {
		m := append(brokerAddress.FindStringSubmatch(server), "", "", "") // empty without a match
		if n, err := strconv.ParseUint(m[2], 10, 16); err != nil || n == 0 {
			word := clip(server[strings.LastIndex(server, "@")+1:]) // without a password
			return &format.InputError{Word: word, Message: s.flag + "-bootstrap " + word + ": not a broker's address", Want: []string{"HOST:PORT"}}
		}
		servers[i] = net.JoinHostPort(m[1], m[2])
	}
	if s.client, err = admin.NewClient(ctx, servers, config); err != nil {
		return fileError(s.flag+"-config", err, "a Kafka client properties file")
	}
	return nil
}

func fileError(flag string, err error, want string) error {
	if _, located := err.(*format.SyntaxError); located {
		return err
	}
	word := flag
	if bad, ok := errors.AsType[*fs.PathError](err); ok {
		word = bad.Path
	}
	return &format.InputError{Word: word, Message: flag + ": " + err.Error(), Want: []string{want}}
}

// complete checks that a side without a bootstrap server has the required output.
func (s *importSide) complete() error {
	missing := cmp.Or(when(s.Topics == nil, "kafka-topics --describe"), when(s.Earliest == nil, "kafka-get-offsets --time earliest"),
		when(s.Latest == nil, "kafka-get-offsets --time latest"))
	if missing == "" || s.client != nil {
		return nil
	}
	return &format.InputError{
		Word:    s.flag,
		Message: strings.Join(append([]string{s.flag}, s.paths...), " ") + ": found no output of " + missing,
		Want:    []string{"a directory or files with that output", s.flag + "-bootstrap HOST:PORT"},
	}
}

// checkDistinct notes a file or directory that is given for both clusters, under any name.
func checkDistinct(source, mirror *importSide) {
	for _, path := range source.paths {
		a, errA := os.Stat(path)
		for _, other := range mirror.paths {
			if b, errB := os.Stat(other); errA == nil && errB == nil && os.SameFile(a, b) {
				source.Gap(path, "given as both --source and --mirror, so a cluster is compared with itself: give each its own output")
			}
		}
	}
}

// readRunning reads the sides that have a bootstrap server. The mirror comes first, so that it does not appear ahead of its source.
func readRunning(ctx context.Context, source, mirror *importSide, sample time.Duration) error {
	read := func(step func(*importSide) error) error {
		for _, s := range []*importSide{mirror, source} {
			if s.client == nil || s.down {
				continue
			}
			switch err := step(s); {
			case ctx.Err() != nil:
				return ctx.Err()
			case s == source && errors.Is(err, admin.ErrNoAnswer):
				s.down = true
				s.Gap("", fmt.Sprintf("every broker is taken to be down, since %.200v: check that from the mirror's brokers", err))
			case err != nil:
				want := "a running broker" + when(!errors.Is(err, admin.ErrSilent), ", with its TLS and SASL settings in "+s.flag+"-config") +
					when(s == source, "; for a dead source, no --source-bootstrap and --state FAILED")
				if errors.Is(err, admin.ErrAdvertised) {
					want = "a listener whose advertised.listeners lead from this machine to its own brokers; or saved output in " + s.flag
				}
				return &format.InputError{
					Word:    s.bootstrap,
					Message: fmt.Sprintf("%s-bootstrap %s: %s", s.flag, s.bootstrap, textfile.Escape(err.Error())),
					Want:    []string{want},
				}
			}
		}
		return nil
	}
	if sample > 0 && (source.client != nil || mirror.client != nil) {
		if err := read(func(s *importSide) (err error) { s.earlier, err = s.client.Sample(ctx); return err }); err != nil {
			return err
		}
		select {
		case <-ctx.Done():
		case <-time.After(sample):
		}
	}
	return read(func(s *importSide) error {
		c, err := s.client.Snapshot(ctx)
		if err == nil {
			c.States, c.Earlier, c.Gaps, c.Notes = s.States, s.earlier, append(s.Gaps, c.Gaps...), s.Notes
			s.Cluster = c
		}
		return err
	})
}
