//go:build unix

package cluster

import (
	"os/exec"
	"syscall"
)

var errPlatform error

const sigStop, sigContinue = syscall.SIGSTOP, syscall.SIGCONT

// confine gives cmd its own process group, so that canceling it also kills the children of a script.
func confine(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	dieWithParent(cmd.SysProcAttr)
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
}
