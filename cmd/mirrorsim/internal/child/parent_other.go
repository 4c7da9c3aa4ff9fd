//go:build unix && !linux

package child

import "syscall"

// dieWithParent does nothing here. The group's guard ends the process.
func dieWithParent(*syscall.SysProcAttr) {}
