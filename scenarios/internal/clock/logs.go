package clock

import (
	"math"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Day is 24 hours.
const Day = 24 * 60 * id.Minute

// Never is later than any time of a run, and adding such a time to it does not overflow.
const Never id.Duration = math.MaxInt64 / 2

// Kafka's defaults of the topic configs.
const (
	DefaultRetention       = 7 * Day
	DefaultDeleteRetention = Day
)

// Limit converts a topic config in milliseconds. A negative one means no limit.
func Limit(milliseconds int64) id.Duration {
	if milliseconds < 0 || milliseconds >= int64(Never/id.Millisecond) {
		return Never
	}
	return id.Duration(milliseconds) * id.Millisecond
}

// Retention returns the offset below which the committed batches of a log are older than limit, or 0. It also returns when the next
// batch will be.
func Retention(batches []*record.Batch, highWatermark int64, limit, now id.Duration) (before int64, next id.Duration) {
	for _, b := range batches {
		if b.Last >= highWatermark {
			break
		}
		if expires := b.Origin.At + limit; expires >= now {
			return before, min(expires+1, Never)
		}
		before = b.Last + 1
	}
	return before, Never
}
