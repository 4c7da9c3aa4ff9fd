package brokers

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"mirrorsim/scenarios/brokers/internal/drive"
	"mirrorsim/scenarios/brokers/internal/outcome"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/kafka/cluster"
	"mirrorsim/scenarios/textfile"
)

// A driver completes the runs of a batch on clusters whose files are in dir.
type driver func(ctx context.Context, batch *drive.Batch, dir string, o drive.Observer) error

// A listener is told each result, one at a time. It returns true if no other run can change the answer.
type listener func(*drive.Run, Result) (certain bool)

// execution collects the results of runs that end concurrently.
type execution struct {
	options *Options
	dir     string
	listen  listener
	stop    context.CancelFunc // cuts the remaining runs short

	mu       sync.Mutex
	steps    int // that are done
	total    int
	waits    []wait // of the runs in progress, the oldest first
	results  map[*drive.Run]Result
	evidence map[string]*evidenceFiles // by path
	certain  bool
	saveErr  error
}

// execute completes the runs, or stops when listen says so. It returns the results of the runs that ended, even with an error.
func (o *Options) execute(ctx context.Context, runs []*drive.Run, listen listener) (_ map[*drive.Run]Result, err error) {
	if entries, _ := os.ReadDir(o.Keep); len(entries) > 0 {
		return nil, &format.InputError{Word: o.Keep, Message: "cannot keep the evidence in " + o.Keep, Want: []string{"a new or empty directory"}}
	}
	complete := o.driver
	if complete == nil {
		if complete, err = realBrokers(o.KafkaHome, runs); err != nil {
			return nil, err
		}
	}
	dir, err := o.directory()
	if err != nil {
		return nil, err
	}
	if o.Keep == "" {
		defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	}
	x := &execution{options: o, dir: dir, listen: listen, results: map[*drive.Run]Result{}, evidence: map[string]*evidenceFiles{}}
	return x.results, x.run(ctx, complete, runs)
}

// realBrokers returns the driver for the Kafka in home, which must be able to run every scenario.
func realBrokers(home string, runs []*drive.Run) (driver, error) {
	kafka, err := cluster.Find(home)
	if err != nil {
		return nil, err
	}
	if i := slices.IndexFunc(runs, func(r *drive.Run) bool { return len(r.Scenario.Mirrors) > 0 }); i >= 0 {
		if err := kafka.CheckMirroring(); err != nil {
			return nil, fmt.Errorf("scenario %s needs cluster mirroring, but %w", runs[i].Scenario.Name, err)
		}
	}
	return func(ctx context.Context, batch *drive.Batch, dir string, o drive.Observer) error {
		return batch.Run(ctx, kafka, dir, o)
	}, nil
}

func (o *Options) directory() (string, error) {
	if o.Keep == "" {
		return os.MkdirTemp("", "mirrorsim-brokers-")
	}
	return o.Keep, os.MkdirAll(o.Keep, 0o777)
}

func (x *execution) run(ctx context.Context, complete driver, runs []*drive.Run) error {
	for _, r := range runs {
		x.total += len(r.Steps)
	}
	batches := drive.Batches(runs)
	x.announce(batches, len(runs))
	x.advance(0)
	jobs, running := errgroup.WithContext(ctx)
	jobs.SetLimit(max(x.options.Jobs, 1))
	running, x.stop = context.WithCancel(running)
	var reporter sync.WaitGroup
	defer reporter.Wait()
	defer x.stop()
	reporter.Go(func() { x.reportWaits(running, time.Tick(statusInterval)) })
	for i, batch := range batches {
		clusters := fmt.Sprint("clusters-", i+1)
		observer := drive.Observer{
			Stepped: func() { x.advance(1) },
			Waiting: x.waiting,
			Ended: func(r *drive.Run) {
				if res := newResult(r, clusters); ctx.Err() == nil { // an interruption may have ended the comparison's simulations
					x.end(r, res)
				}
			},
		}
		jobs.Go(func() error {
			if running.Err() != nil {
				return running.Err()
			}
			x.starting(batch)
			return complete(running, batch, filepath.Join(x.dir, clusters), observer)
		})
	}
	err := jobs.Wait()
	if x.certain || len(x.results) == len(runs) { // whatever was cut short is not needed
		return x.saveErr
	}
	return cmp.Or(x.saveErr, ctx.Err(), err)
}

func (x *execution) advance(steps int) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.steps += steps
	if x.options.Progress != nil {
		x.options.Progress(x.steps, x.total)
	}
}

func (x *execution) end(r *drive.Run, res Result) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.endWait(r)
	x.results[r] = res
	x.saveErr = cmp.Or(x.saveErr, x.save(r))
	if x.listen(r, res) {
		x.certain = true
	}
	if x.certain || x.saveErr != nil {
		x.stop()
	}
}

// evidenceFiles is the evidence of one scenario, and the two files that store it.
type evidenceFiles struct {
	outcome.Evidence
	runs, scenario *textfile.Target
}

// save adds a run to its scenario's evidence file.
func (x *execution) save(r *drive.Run) error {
	path := filepath.Join(x.dir, filepath.Base(r.Scenario.Name))
	evidence := x.evidence[path]
	if evidence == nil { // the directory was empty at the start
		evidence = &evidenceFiles{outcome.Evidence{Kafka: r.Kafka}, textfile.NewTarget(path + ".yaml"), textfile.NewTarget(path + ".scn")}
		x.evidence[path] = evidence
	}
	var kinds []string
	for _, f := range r.Faults {
		kinds = append(kinds, f.Kind)
	}
	evidence.Add(r.Script, r.Actual, kinds, r.Err == nil)
	text, err := evidence.Marshal()
	if err != nil {
		return err
	}
	return errors.Join(evidence.runs.Replace(text), evidence.scenario.Replace(r.Scenario.AppendText(nil)))
}
