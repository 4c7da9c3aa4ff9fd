package child

import (
	"cmp"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
)

// patience is how long a process has for the handshake and for each answer.
type patience struct{ handshake, answer time.Duration }

var defaultPatience = patience{handshake: 30 * time.Second, answer: 5 * time.Second}

var errClosed = errors.New("the simulator is shutting down")

// Pool has one process for each run in progress. It is safe for concurrent use.
type Pool struct {
	name     string
	words    []string
	patience patience

	mu        sync.Mutex
	idle      []*worker
	processes []*process // all that may be alive
	closed    bool
}

// Start starts one process and completes its handshake. Others are started on demand. The command line is split into words without a
// shell. The caller must call Close, unless Start returns an error.
func Start(commandLine string) (*Pool, error) { return start(commandLine, defaultPatience) }

func start(commandLine string, limits patience) (*Pool, error) {
	words, err := split(commandLine)
	if err != nil {
		return nil, err
	}
	p := &Pool{name: commandLine, words: words, patience: limits}
	first, err := p.connect()
	if err != nil {
		return nil, err
	}
	p.idle = []*worker{{pool: p, conn: first}}
	return p, nil
}

// Leader returns the leader that runs in the pool's processes. The caller sets its Revision.
func (p *Pool) Leader() protocol.Leader {
	return protocol.Leader{Name: p.name, New: func(kip1279.Revision) leader.Machine { return &machine{pool: p} }}
}

// Close ends all processes and their descendants. A run that is still in progress becomes inconclusive.
func (p *Pool) Close() {
	p.mu.Lock()
	p.closed = true
	all := slices.Clone(p.processes)
	p.mu.Unlock()
	var wg sync.WaitGroup
	for _, x := range all {
		wg.Go(x.quit)
	}
	wg.Wait()
}

// Leftover quotes the first line that a process has written after its last answer, or returns "". No run has read that line, so it has
// changed no verdict. Leftover ends the idle processes, and must be called when no run is in progress.
func (p *Pool) Leftover() (line string) {
	p.mu.Lock()
	idle := p.idle
	p.idle = nil
	p.mu.Unlock()
	for _, w := range idle {
		if w.conn != nil {
			line = cmp.Or(line, w.conn.leftover())
		}
	}
	return line
}

func (p *Pool) isClosed() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.closed
}

// connect starts a process and completes its handshake.
func (p *Pool) connect() (*conn, error) {
	x, err := p.spawn()
	if err != nil {
		return nil, err
	}
	return handshake(x, p.patience)
}

// spawn holds the lock while the process starts, so that Close cannot miss it.
func (p *Pool) spawn() (*process, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		return nil, errClosed
	}
	x, err := startProcess(p.words)
	if err == nil {
		p.processes = append(slices.DeleteFunc(p.processes, (*process).ended), x)
	}
	return x, err
}

// take returns a worker that nobody uses, and never waits for one. It returns preferred if that is idle.
func (p *Pool) take(preferred *worker) *worker {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.idle) == 0 {
		return &worker{pool: p}
	}
	i := slices.Index(p.idle, preferred)
	if i < 0 {
		i = len(p.idle) - 1
	}
	w := p.idle[i]
	p.idle = slices.Delete(p.idle, i, i+1)
	return w
}

func (p *Pool) put(w *worker) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.idle = append(p.idle, w)
}

// hold reserves a worker for one run and its forks.
type hold struct{ worker atomic.Pointer[worker] }

// Release returns the worker to its pool.
func (h *hold) Release() {
	if w := h.worker.Swap(nil); w != nil {
		w.pool.put(w)
	}
}
