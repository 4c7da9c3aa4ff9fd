package kafkaadmin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
)

const maxRetries = 5 // of a request; the backoff doubles each time, and adds up to about 3 s

var errNoReply = errors.New("missing from the reply")

// ask requests one fact about each key: a broker, topic, partition or group. It retries the keys that have a retriable error code,
// and records a gap for each key that is left with an error or without a reply. It returns those keys.
//
// send makes one request and passes each entry of the reply to accept, which reports whether the entry is wanted and has no error.
// The error of send applies to the keys that have no entry.
func ask[K comparable](
	ctx context.Context,
	r *reading,
	what string,
	keys []K,
	send func(pending []K, accept func(K, error) bool) error,
) (failed []K) {
	for retries := 0; len(keys) > 0; retries++ {
		errs, again := map[K]error{}, []K{}
		for _, k := range keys {
			errs[k] = errNoReply
		}
		requestErr := send(keys, func(k K, err error) (wanted bool) {
			if wanted = errs[k] == errNoReply; wanted {
				errs[k] = err
			}
			return wanted && err == nil
		})
		for _, k := range keys {
			if errs[k] == errNoReply {
				errs[k] = cmp.Or(requestErr, errNoReply)
			}
			if code, _ := errors.AsType[*kerr.Error](errs[k]); code != nil && code.Retriable && retries < maxRetries {
				again = append(again, k)
			} else if errs[k] != nil {
				r.Gap(fmt.Sprint(k), what+" could not be read ("+cmp.Or(code, &kerr.Error{Message: errs[k].Error()}).Message+")")
				failed = append(failed, k)
			}
		}
		if keys = again; len(keys) > 0 && ctx.Err() == nil {
			time.Sleep(r.backoff << retries)
		}
	}
	return failed
}
