package spell

import (
	"strconv"

	"github.com/dustin/go-humanize/english"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Several is a number with what there is one of, or many: 1 run, 2 runs. If many is "", the plural is regular.
// english.Plural would put commas into the number, which offsets and other numbers of the same message lack.
func Several[N ~int | ~int64 | ~uint64](n N, one, many string) string {
	return strconv.FormatInt(int64(n), 10) + " " + english.PluralWord(int(n), one, many)
}

// Num formats an integer in decimal.
func Num(n int64) string { return strconv.FormatInt(n, 10) }

// Batch describes a batch: "offsets 3-4 (leader epoch 1)", "offset 5 (leader epoch 1, reset marker)".
func Batch(b *record.Batch) string { return describeBatch(b, "") }

// Contents is like Batch but adds the key and value of the first record, to tell apart two batches at the same offset.
func Contents(b *record.Batch) string {
	if len(b.Records) == 0 {
		return Batch(b)
	}
	return describeBatch(b, ", "+Record(b.Records[0].Key, b.Records[0].Value))
}

// Record describes a record: "key=1 value=7", "key=1 tombstone".
func Record(key, value uint64) string {
	if (record.Record{Value: value}).Tombstone() {
		return "key=" + strconv.FormatUint(key, 10) + " tombstone"
	}
	return "key=" + strconv.FormatUint(key, 10) + " value=" + strconv.FormatUint(value, 10)
}

func describeBatch(b *record.Batch, detail string) string {
	s := "offset " + Num(b.Base)
	if b.Last > b.Base {
		s = "offsets " + Num(b.Base) + "-" + Num(b.Last)
	}
	s += " (leader epoch " + Num(int64(b.LeaderEpoch))
	if b.Control != record.Data {
		s += ", " + b.Control.String() + " marker"
	}
	return s + detail + ")"
}

// Age formats a time in whole milliseconds. From one minute on it has the format of every report, such as 4m10s or 2d16h: whole
// seconds, or from one day on whole minutes, without the units that are zero.
func Age(d id.Duration) string {
	const hour, day = 60 * id.Minute, 24 * 60 * id.Minute
	if d < id.Minute {
		return (d / id.Millisecond * id.Millisecond).String()
	}
	if d >= day {
		d -= d % id.Minute
	}
	var text string
	for i, unit := range [...]id.Duration{day, hour, id.Minute, id.Second} {
		if d >= unit {
			text, d = text+Num(int64(d/unit))+"dhms"[i:i+1], d%unit
		}
	}
	return text
}
