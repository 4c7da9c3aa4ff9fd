package child

import (
	"errors"
	"io"
	"os"
	"os/exec"
	"runtime"
	"sync"
	"time"
)

// grace is how long a process has to exit by itself, and its stderr to drain.
const grace = time.Second

// process is a running command with its descendants.
type process struct {
	cmd           *exec.Cmd
	stdin, stdout *os.File
	stderr        tail
	kill          func()        // ends the descendants too
	done          chan struct{} // closed once the process is reaped, its descendants are killed and stderr is read
}

func startProcess(words []string) (*process, error) {
	var ours, theirs [3]*os.File // stdin, stdout, stderr
	defer closeAll(theirs[:])
	var errs [3]error
	theirs[0], ours[0], errs[0] = os.Pipe()
	ours[1], theirs[1], errs[1] = os.Pipe()
	ours[2], theirs[2], errs[2] = os.Pipe()
	if err := errors.Join(errs[:]...); err != nil {
		closeAll(ours[:])
		return nil, err
	}
	p := &process{cmd: exec.Command(words[0], words[1:]...), stdin: ours[0], stdout: ours[1], done: make(chan struct{})}
	p.cmd.Stdin, p.cmd.Stdout, p.cmd.Stderr = theirs[0], theirs[1], theirs[2]
	started := make(chan error)
	go p.supervise(ours[2], started)
	if err := <-started; err != nil {
		closeAll(ours[:])
		return nil, err
	}
	return p, nil
}

// supervise starts the process and reaps it.
func (p *process) supervise(stderr *os.File, started chan<- error) {
	runtime.LockOSThread() // Linux sends the parent-death signal when the starting thread ends
	defer runtime.UnlockOSThread()
	kill, err := startGroup(p.cmd)
	p.kill = sync.OnceFunc(kill)
	if started <- err; err != nil {
		return
	}
	defer close(p.done)
	drained := make(chan struct{})
	go func() {
		defer close(drained)
		_, _ = io.Copy(&p.stderr, stderr) // a failed read only shortens the quote
	}()
	_ = p.cmd.Wait() // status reports the outcome
	p.kill()         // a descendant would keep the pipes open
	await(drained)
	_ = stderr.Close()
}

// stop kills the process and waits for it. It unblocks any read or write.
func (p *process) stop() {
	p.kill()
	<-p.done
	closeAll([]*os.File{p.stdin, p.stdout})
}

// quit lets the process exit by itself before it stops it.
func (p *process) quit() {
	_ = p.stdin.Close()
	await(p.done)
	p.stop()
}

func (p *process) ended() bool {
	select {
	case <-p.done:
		return true
	default:
		return false
	}
}

// status describes the end of a process that has closed a pipe.
func (p *process) status() string {
	if await(p.done); !p.ended() {
		return "still running, with stdin or stdout closed"
	}
	return p.cmd.ProcessState.String()
}

func await(c <-chan struct{}) {
	select {
	case <-c:
	case <-time.After(grace):
	}
}

func closeAll(files []*os.File) {
	for _, f := range files {
		_ = f.Close() // pipes buffer nothing here, and a nil or closed file is harmless
	}
}
