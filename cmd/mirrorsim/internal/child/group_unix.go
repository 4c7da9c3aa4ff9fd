//go:build unix

package child

import (
	"os/exec"
	"syscall"
)

// guardScript kills its own process group when its stdin closes. Only the simulator holds the other end, so this happens however the
// simulator ends. A parent-death signal would not reach the descendants of the leader's process.
const guardScript = "read line; kill -s KILL 0"

// startGroup starts cmd in a new process group, and returns a function that kills the group. That function must be called once.
func startGroup(cmd *exec.Cmd) (kill func(), err error) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	dieWithParent(cmd.SysProcAttr)
	guard := startGuard()
	if guard != nil {
		cmd.SysProcAttr.Pgid = guard.Process.Pid
	}
	err = cmd.Start()
	kill = func() {
		if cmd.Process != nil {
			_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) // it leads a group if there is no guard, or if it has made its own
			_ = cmd.Process.Kill()
		}
		if guard != nil {
			_ = syscall.Kill(-guard.Process.Pid, syscall.SIGKILL)
			_ = guard.Wait()
		}
	}
	if err != nil {
		kill()
	}
	return kill, err
}

// startGuard starts the leader of a new process group. It returns nil on a system without a shell.
func startGuard() *exec.Cmd {
	guard := exec.Command("/bin/sh", "-c", guardScript)
	guard.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if _, err := guard.StdinPipe(); err != nil || guard.Start() != nil { // guard keeps the pipe open until Wait
		return nil
	}
	return guard
}
