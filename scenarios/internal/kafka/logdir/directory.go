package logdir

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

var (
	partitionName = regexp.MustCompile(`^([a-zA-Z0-9._-]+)-(\d+)$`)
	inactiveName  = regexp.MustCompile(`-\d+\.\S+-(delete|future|stray)$`)
)

// metadataLog lies among the replicas of a log directory, but is in none of its checkpoints.
const metadataLog = "__cluster_metadata-0"

// SplitName splits a partition directory's name, such as "orders-0", into topic and partition index.
func SplitName(name string) (topic string, index int32, ok bool) {
	m := partitionName.FindStringSubmatch(name)
	if m == nil {
		return "", 0, false
	}
	n, err := strconv.ParseInt(m[2], 10, 32)
	return m[1], int32(n), err == nil
}

// Replica is a partition directory.
type Replica struct {
	Name     string // such as "orders-0"
	Dir      string
	Resolved string // Dir, absolute and without symbolic links
	Checkpoints
}

// MissingReplica is in a log directory's high watermark checkpoint, but has no directory.
type MissingReplica struct {
	Name          string
	LogDir        string
	HighWatermark int64
	// Emptied means that the log directory has no replica left. A broker never rewrites the checkpoint of such a directory.
	Emptied bool
}

// Cluster collects the replicas under any number of directories. The zero value is empty.
type Cluster struct {
	Replicas []Replica
	Inactive []string // partition directories that no broker serves, such as -delete, -future and -stray ones
	Missing  []MissingReplica
	Errors   []error // directories and checkpoint files that could not be read

	visited map[string]bool // by resolved path: whether the directory has logs
}

// Add finds the replicas in dir, which is a partition directory, a log directory, or any directory above those. It
// follows symbolic links and reads no directory twice. single is true for a partition directory.
func (c *Cluster) Add(ctx context.Context, dir string) (single bool, err error) {
	l, err := list(dir)
	switch {
	case err != nil:
		return false, err
	case c.visited == nil:
		c.visited = map[string]bool{}
	}
	if l.isPartition {
		logDir, name := filepath.Split(l.resolved)
		c.addReplicas(logDir, []Replica{{Name: name, Dir: dir, Resolved: l.resolved}})
	} else if !c.walk(ctx, dir, l) {
		return false, errors.New("found no partition directories (such as orders-0) with .log segments")
	}
	return l.isPartition, ctx.Err()
}

// walk adds the replicas below dir and reports whether there is any log directory.
func (c *Cluster) walk(ctx context.Context, dir string, l listing) (found bool) {
	if found, ok := c.visited[l.resolved]; ok {
		return found
	}
	c.visited[l.resolved] = false
	var replicas, empty []Replica
	for _, name := range l.dirs {
		path := filepath.Join(dir, name)
		child, err := list(path)
		_, _, named := SplitName(name)
		switch r := (Replica{Name: name, Dir: path, Resolved: child.resolved}); {
		case ctx.Err() != nil:
			return true
		case inactiveName.MatchString(name) || child.isPartition && !named:
			c.Inactive = append(c.Inactive, path)
		case child.isPartition:
			replicas = append(replicas, r)
		case name == "lost+found" || name[0] == '.': // file system internals, such as .snapshot
		case named && len(child.dirs) == 0 && !child.isLogDir:
			empty = append(empty, r)
		case err != nil:
			c.Errors = append(c.Errors, err)
		default:
			found = c.walk(ctx, path, child) || found
		}
	}
	// Brokers' directories are often named like partitions, so only its place tells what an empty broker-1 is.
	if l.isLogDir || len(replicas) > 0 {
		found = true
		c.addReplicas(dir, append(replicas, empty...))
		listed, _ := readOffsets(filepath.Join(dir, highWatermarksFile)) // addReplicas has noted an error
		emptied := !slices.ContainsFunc(replicas, func(r Replica) bool { return r.Name != metadataLog })
		for _, name := range slices.Sorted(maps.Keys(listed)) {
			if i, found := slices.BinarySearch(l.dirs, name); !found && (i == len(l.dirs) || !strings.HasPrefix(l.dirs[i], name+".")) {
				c.Missing = append(c.Missing, MissingReplica{name, dir, listed[name], emptied})
			}
		}
	} else {
		for _, r := range empty {
			c.Errors = append(c.Errors, fmt.Errorf("%s is empty or unreadable", r.Dir))
		}
	}
	c.visited[l.resolved] = found
	return found
}

func (c *Cluster) addReplicas(logDir string, replicas []Replica) {
	checkpoints, errs := ReadCheckpoints(logDir)
	c.Errors = append(c.Errors, errs...)
	for _, r := range replicas {
		if !c.visited[r.Resolved] {
			c.visited[r.Resolved] = true
			r.Checkpoints = checkpoints(r.Name)
			c.Replicas = append(c.Replicas, r)
		}
	}
}

// listing is what the entries of a directory say about it.
type listing struct {
	resolved    string
	dirs        []string // subdirectories and broken links
	isPartition bool
	isLogDir    bool
}

func list(dir string) (listing, error) {
	l := listing{resolved: dir}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return l, err
	}
	for _, e := range entries {
		name := e.Name()
		_, isSegment := segmentBase(strings.TrimSuffix(name, swapSuffix))
		switch {
		case isSegment || name == epochsFile || name == metadataFile:
			l.isPartition = true
		case name == "meta.properties" || strings.HasSuffix(name, "-offset-checkpoint"):
			l.isLogDir = true
		case e.IsDir() || e.Type() == fs.ModeSymlink:
			if info, err := os.Stat(filepath.Join(dir, name)); err != nil || info.IsDir() {
				l.dirs = append(l.dirs, name)
			}
		}
	}
	if dir, err = filepath.Abs(dir); err == nil {
		l.resolved, err = filepath.EvalSymlinks(dir)
	}
	return l, err
}
