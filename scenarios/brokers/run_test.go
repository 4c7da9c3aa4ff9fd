//go:build linux

package brokers

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"go.uber.org/goleak"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/format"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func oneBroker(steps string) []*format.Scenario {
	const head = "scenario x\ncluster A brokers=1\ntopic t on A partitions=1 replicas=1\nclient p producer on A\n"
	return []*format.Scenario{must(format.Parse("x.scn", []byte(head+steps)))}
}

// processesIn returns the /proc directories of the processes that work in dir.
func processesIn(dir string) (list []string) {
	for _, process := range must(filepath.Glob("/proc/[0-9]*")) {
		if cwd, _ := os.Readlink(process + "/cwd"); strings.HasPrefix(cwd, dir) {
			list = append(list, process)
		}
	}
	return list
}

// listeners returns the hosts on which a process listens, in the notation of /proc/net/tcp.
func listeners(process string) (hosts []string) {
	sockets := map[string]bool{}
	for _, fd := range must(filepath.Glob(process + "/fd/*")) {
		target, _ := os.Readlink(fd)
		sockets[target] = true
	}
	for _, table := range must(filepath.Glob(process + "/net/tcp*")) {
		for line := range strings.Lines(string(must(os.ReadFile(table)))) {
			if f := strings.Fields(line); f[3] == "0A" && sockets["socket:["+f[9]+"]"] {
				hosts = append(hosts, strings.Split(f[1], ":")[0])
			}
		}
	}
	return hosts
}

func TestStockKafka(t *testing.T) {
	home := testenv.StockKafka(t)
	t.Run("agrees with the model", func(t *testing.T) {
		report := must(Run(t.Context(), load("testdata/stock.scn"), Options{KafkaHome: home}))
		if report.Exit != 0 || !strings.HasPrefix(report.Kafka, "4.4.0") {
			t.Error(report.Text(true))
		}
	})
	t.Run("lost records are a fault", func(t *testing.T) { testLostRecords(t, home) })
	t.Run("no broker outlives an interruption", func(t *testing.T) { testInterruption(t, home) })
}

// The records are deleted after the last comparison, so only the outside view can notice.
func testLostRecords(t *testing.T, home string) {
	keep := t.TempDir()
	report := must(Run(t.Context(), oneBroker("produce p A/t-0 3"), Options{KafkaHome: home, Keep: keep, Progress: func(done, total int) {
		if done == total {
			config := must(os.ReadFile(keep + "/clusters-1/A/broker-0/server.properties"))
			admin := must(kadm.NewOptClient(kgo.SeedBrokers(string(regexp.MustCompile(`PLAINTEXT://([\d.:]+)`).FindSubmatch(config)[1]))))
			defer admin.Close()
			must(admin.DeleteRecords(t.Context(), kadm.Offsets{"r1-t": {0: {Topic: "r1-t", At: 2}}}))
		}
	}}))
	if r := report.Runs[0]; report.Exit != 1 || r.Brokers != faulty || r.Model != agrees {
		t.Error(report.Text(true))
	}
	kept := reportOn(replay(t, keep+"/x.yaml")...)
	evidence := string(must(os.ReadFile(keep + "/x.yaml")))
	if kept.Runs[0].Model != agrees || !strings.Contains(evidence, "lost-write") {
		t.Errorf("the evidence does not show the run:\n%s", kept.Text(true))
	}
}

func testInterruption(t *testing.T, home string) {
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	var hosts []string
	_, err := Run(ctx, oneBroker("fault pause a0\nwait 1m"), Options{KafkaHome: home, Progress: func(done, _ int) {
		if done == 1 {
			for _, process := range processesIn(dir) {
				hosts = append(hosts, listeners(process)...)
			}
			interrupt()
		}
	}})
	if strings.Join(hosts, " ") != "0100007F 0100007F" {
		t.Errorf("the broker and the controller listen on %v, want 127.0.0.1", hosts)
	}
	if left, files := processesIn(dir), must(os.ReadDir(dir)); !errors.Is(err, context.Canceled) || len(left)+len(files) > 0 {
		t.Errorf("error %v, processes %v, files %v", err, left, files)
	}
}

// Of the two nodes, the broker fails and the controller would run forever.
//
//test:race
func TestRefusalsAndFailedStart(t *testing.T) {
	home, dir := t.TempDir(), t.TempDir()
	t.Setenv("TMPDIR", dir)
	t.Setenv("JAVA_HOME", home)
	t.Setenv("JMX_PORT", "9999")
	refused := func(scenarios []*format.Scenario, want string) {
		t.Helper()
		if _, err := Run(t.Context(), scenarios, Options{KafkaHome: home}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
		if left, files := processesIn(dir), must(os.ReadDir(dir)); len(left)+len(files) > 0 {
			t.Errorf("%s: left processes %v and files %v", want, left, files)
		}
	}
	refused(oneBroker("fault power-loss a0"), "line 5: the supported faults")
	refused(oneBroker("fault crash a0"), "not a Kafka distribution")
	must(0, errors.Join(os.Mkdir(home+"/libs", 0o755), os.Mkdir(home+"/bin", 0o755)))
	refused(oneBroker("fault crash a0"), "install Java")
	const java = "#!/bin/sh\n" +
		"case \"$PWD $*\" in *StorageTool*) ;; */controller*) exec sleep 600;; *) echo \"BindException: jmx=$JMX_PORT.\";; esac\n"
	must(0, os.WriteFile(home+"/bin/java", []byte(java), 0o755))
	refused(load("testdata/failback.scn"), "needs cluster mirroring")
	refused(oneBroker("fault crash a0"), "broker-0 of A exited: BindException: jmx=.")
}

// Two runs share two clusters, and each has a consumer on both. The third runs the cleaner, so it is a batch of its own.
//
//test:race
func TestRunsAndBatchesInParallel(t *testing.T) {
	home := testenv.StockKafka(t)
	const onTwoClusters = `
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=1 replicas=1
topic u on B partitions=1 replicas=1
client p producer on A
client q producer on B
client c consumer on A
client d consumer on B
consume c A/t-0
consume d B/u-0
produce p A/t-0 1
produce q B/u-0 1
`
	scenarios := oneBroker("produce p A/t-0 1\ncompact A/t-0")
	for _, name := range []string{"y", "z"} {
		scenarios = append(scenarios, must(format.Parse(name+".scn", []byte("scenario "+name+onTwoClusters))))
	}
	report := must(Run(t.Context(), scenarios, Options{KafkaHome: home, Jobs: 2}))
	if report.Exit != 0 || len(report.Runs) != len(scenarios) {
		t.Error(report.Text(true))
	}
}
