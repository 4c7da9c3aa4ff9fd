package cluster

import "syscall"

// dieWithParent covers a parent that is killed before it can clean up.
func dieWithParent(a *syscall.SysProcAttr) { a.Pdeathsig = syscall.SIGKILL }
