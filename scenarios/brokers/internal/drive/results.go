package drive

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"

	"mirrorsim/model/wire"
	"mirrorsim/scenarios/internal/kafka/cluster"
)

// resultOf returns the name of Kafka's error code in err. Any other error is a failure of the driver, and is returned.
func resultOf(err error) (string, error) {
	if e, ok := errors.AsType[*kerr.Error](err); ok {
		return e.Message, nil
	}
	return "", err
}

// codeOf returns the model's code for err. One that the model lacks counts as a timeout, which leaves the effect open.
func codeOf(err error) wire.Code {
	name, _ := resultOf(err)
	if code, ok := wire.ParseCode(name); ok || err == nil {
		return code
	}
	return wire.RequestTimedOut
}

// These errors have the prototype's numbers, which franz-go does not know.
var (
	errReadOnly    = &kerr.Error{Message: wire.ReadOnlyTopic.String(), Code: 134}
	errMirrorState = &kerr.Error{Message: wire.InvalidClusterMirrorState.String(), Code: 145}
)

func errorOf(code int16, message *string) error {
	switch {
	case code == errMirrorState.Code:
		return errMirrorState
	case code == errReadOnly.Code, code != 0 && message != nil && strings.Contains(*message, "read-only"): // trunk has another number
		return errReadOnly
	}
	return kerr.ErrorForCode(code)
}

const deliveryTimeout = 20 * time.Second

// retry repeats a request after retriable errors until it times out, as a client does.
func retry(ctx context.Context, request func() error) error {
	for deadline := time.Now().Add(deliveryTimeout); time.Now().Before(deadline); {
		if err := request(); !kerr.IsRetriable(err) && !errors.Is(err, kerr.ConcurrentTransactions) {
			return err
		}
		if err := cluster.Sleep(ctx, pollInterval/2); err != nil {
			return err
		}
	}
	return kerr.RequestTimedOut
}
