package admin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

const maxRetries = 5 // of a request; the backoff doubles each time, and adds up to about 3 s

var backoff = 100 * time.Millisecond // before the first retry

var errNoReply = errors.New("missing from the reply")

// retrial says when a request is repeated. A request about several keys takes the highest value among them.
type retrial int

const (
	never  retrial = iota
	atOnce         // a broker is silent: the next attempt goes to another one, or fails without waiting
	afterBackoff
)

// retrialAfter tells whether another attempt may succeed. Kafka decides that for its error codes. A request that got no reply is
// always retried, and one whose reply lacks an entry never.
func retrialAfter(err error) retrial {
	code, coded := errors.AsType[*kerr.Error](err)
	switch {
	case err == nil, errors.Is(err, errNoReply), coded && !code.Retriable:
		return never
	case timedOut(err):
		return atOnce
	}
	return afterBackoff
}

// tooLarge reports whether kgo refused a reply for its size, which may be 100 MiB. That error has no type.
func tooLarge(err error) bool {
	return err != nil && strings.Contains(err.Error(), "invalid large response size")
}

// retry repeats an attempt while it asks for that. kgo's own retries are off, except that it opens a second connection if a new one fails.
// No backoff begins after requestTimeout, which starts again when a broker falls silent: that wait costs the other brokers no retry.
// kgo takes turns among all brokers, so each silent one may use up an attempt.
func (c *Client) retry(ctx context.Context, attempt func() retrial) {
	deadline, silent := time.Now().Add(requestTimeout), c.connections.countSilent()
	for backoffs, detours := 0, 0; ; {
		next := attempt()
		if n := c.connections.countSilent(); n > silent {
			deadline, silent = time.Now().Add(requestTimeout), n
		}
		switch {
		case ctx.Err() != nil:
			return
		case next == atOnce && detours < maxRetries+silent:
			detours++
		case next == afterBackoff && backoffs < maxRetries && time.Now().Before(deadline):
			time.Sleep(backoff << backoffs)
			backoffs++
		default:
			return
		}
	}
}

// sender makes one request about some keys, and passes each entry of the reply to accept, which reports whether the entry is wanted
// and has no error. The error that it returns applies to the keys that have no entry.
type sender[K comparable] func(pending []K, accept func(K, error) bool) error

// ask requests one fact about each key: a broker, topic, partition or group. It retries the keys that have a retriable error,
// and records a gap for each key that is left with an error or without a reply. It returns those keys.
func ask[K comparable](ctx context.Context, r *reading, what string, keys []K, send sender[K]) (failed []K) {
	return askInPages(ctx, r, what, keys, len(keys), send)
}

// askInPages is ask with at most pageSize keys in a request. A reply that is too large halves the page for the retry.
func askInPages[K comparable](ctx context.Context, r *reading, what string, keys []K, pageSize int, send sender[K]) (failed []K) {
	if len(keys) == 0 {
		return nil
	}
	errs := map[K]error{}
	pending := slices.Clone(keys)
	r.retry(ctx, func() (next retrial) {
		for page := range slices.Chunk(pending, pageSize) {
			for k, err := range sendPage(page, send) {
				errs[k], next = err, max(next, retrialAfter(err))
				if tooLarge(err) {
					pageSize = min(pageSize, (len(page)+1)/2)
				}
			}
		}
		pending = slices.DeleteFunc(pending, func(k K) bool { return retrialAfter(errs[k]) == never })
		return next
	})
	for _, k := range keys {
		if errs[k] != nil {
			r.unread(fmt.Sprint(k), what, errs[k])
			failed = append(failed, k)
		}
	}
	return failed
}

// sendPage returns the outcome for each key of a page. Only the first entry for a key counts.
func sendPage[K comparable](page []K, send sender[K]) map[K]error {
	errs := make(map[K]error, len(page))
	for _, k := range page {
		errs[k] = errNoReply
	}
	requestErr := send(page, func(k K, err error) bool {
		if errs[k] != errNoReply {
			return false
		}
		errs[k] = err
		return err == nil
	})
	for k, err := range errs {
		if err == errNoReply {
			errs[k] = cmp.Or(requestErr, errNoReply)
		}
	}
	return errs
}

// unread records that a fact about a subject is missing.
func (r *reading) unread(subject, what string, err error) {
	cause := plainly(err).Error()
	if code, ok := errors.AsType[*kerr.Error](err); ok {
		cause = code.Message
	}
	if strings.HasSuffix(cause, "AUTHORIZATION_FAILED") {
		r.Gap(subject, what+" could not be read ("+cause+"): grant this user Describe on the cluster and all groups, "+
			"and Read and DescribeConfigs on all topics")
		return
	}
	r.Gap(subject, fmt.Sprintf("%s could not be read (%.200s): check the brokers, and import again", what, cause))
}

// askBrokers sends a request to every broker, and returns those that gave no reply or one with an error code.
func askBrokers[R kmsg.Response](
	ctx context.Context,
	r *reading,
	what string,
	request kmsg.Request,
	code func(R) int16,
	use func(broker string, reply R),
) []string {
	return ask(ctx, r, what, r.running, func(_ []string, accept func(string, error) bool) (requestErr error) {
		for _, shard := range r.client.RequestSharded(ctx, request) {
			name := broker(shard.Meta.NodeID)
			err := shard.Err
			if err == nil {
				err = kerr.ErrorForCode(code(shard.Resp.(R)))
			}
			if accept(name, err) {
				use(name, shard.Resp.(R))
			}
			requestErr = cmp.Or(requestErr, shard.Err) // it may not have reached any broker
		}
		return requestErr
	})
}
