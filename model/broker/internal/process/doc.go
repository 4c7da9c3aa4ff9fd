// Package process has the lifecycle of a broker process. The broker reports what it observes to a [Lifecycle], and asks it whether it is
// registered or shutting down. Start at lifecycle.go.
package process
