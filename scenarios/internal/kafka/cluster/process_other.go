//go:build !unix

package cluster

import (
	"errors"
	"os"
	"os/exec"
)

var errPlatform = errors.New("real brokers need Unix signals: use Linux, macOS or WSL")

var sigStop, sigContinue os.Signal

func confine(*exec.Cmd) {}
