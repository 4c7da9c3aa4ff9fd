//go:build !unix

package child

import "os/exec"

// startGroup starts cmd, and returns a function that kills it. There are no process groups here, so a descendant ends only because its
// stdin closes.
func startGroup(cmd *exec.Cmd) (kill func(), err error) {
	return func() { _ = cmd.Process.Kill() }, cmd.Start()
}
