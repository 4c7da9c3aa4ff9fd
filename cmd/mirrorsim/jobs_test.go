//go:build unix

package main

import (
	"bufio"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"go.yaml.in/yaml/v4"
)

// fakeSweep prints a report and exits with STATUS. With WAIT it first runs until SIGTERM. A resume file's earlier results
// follow the report's own stopped_early.
const fakeSweep = `#!/bin/sh
finish() { echo '{"stopped_early":'$STOPPED',"earlier":[{"stopped_early":true},{"stopped_early":false}]}'; exit $STATUS; }
trap finish TERM
echo started >&2
while [ -n "$WAIT" ] && kill -0 $PPID; do sleep 0.05; done
finish
`

func TestJobScripts(t *testing.T) {
	var job struct {
		Spec struct {
			Template struct {
				Spec struct{ Containers []struct{ Command []string } }
			}
		}
	}
	noError(t, yaml.Unmarshal([]byte(contentOf(t, "../../docs/cluster/sweep-job.yaml")), &job))
	for name, script := range map[string]string{
		"Kubernetes": job.Spec.Template.Spec.Containers[0].Command[2], "Slurm": contentOf(t, "../../docs/cluster/sweep.sbatch"),
	} {
		dir := t.TempDir()
		noError(t, os.WriteFile(filepath.Join(dir, "mirrorsim"), []byte(fakeSweep), 0o755))
		for _, c := range []struct {
			status, stopped, wait string
			passes                bool
		}{
			{"0", "false", "", true}, {"1", "false", "", true}, {"4", "false", "", true},
			{"2", "false", "", false}, {"1", "true", "", false}, {"4", "true", "", false}, {"4", "true", "yes", false},
		} {
			cmd := exec.CommandContext(t.Context(), "sh", "-c", script)
			cmd.Dir, cmd.Env = dir, []string{"PATH=" + dir + ":" + os.Getenv("PATH"), "STATUS=" + c.status, "STOPPED=" + c.stopped,
				"WAIT=" + c.wait, "JOB_COMPLETION_INDEX=0", "SLURM_ARRAY_TASK_ID=0", "SLURM_ARRAY_TASK_COUNT=1", "SLURM_CPUS_PER_TASK=1"}
			stderr, err := cmd.StderrPipe()
			noError(t, err)
			noError(t, cmd.Start())
			if bufio.NewScanner(stderr).Scan() && c.wait != "" {
				noError(t, cmd.Process.Signal(syscall.SIGTERM))
			}
			err = cmd.Wait()
			if report := contentOf(t, filepath.Join(dir, "shard-0.json")); (err == nil) != c.passes || report == "" || !cmd.ProcessState.Exited() {
				t.Errorf("%s, %+v: %v; the sweep wrote %q", name, c, err, report)
			}
		}
	}
}
