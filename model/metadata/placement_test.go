package metadata

import (
	"fmt"
	"testing"
)

func TestPlacement(t *testing.T) {
	var u [16]byte
	for i := range u {
		u[i] = byte(i + 1)
	}
	topic := string(AppendTopicID(nil, u))
	if topic[:21] != "AQIDBAUGBwgJCgsMDQ4PE" {
		t.Errorf("topic id prints as %s", topic)
	}
	for partition, want := range []uint16{38, 39, 40} {
		key := fmt.Sprintf("m:AQIDBAUGBwgJCgsMDQ4PEA:%d", partition)
		if got := place([]byte(key), 50); got != want {
			t.Errorf("place(%s) = %d, want %d", key, got, want)
		}
	}
	if got := place([]byte("m"), 50); got != 9 {
		t.Errorf("mirror-wide work of m is placed at %d, want 9", got)
	}
}

// The first three values are Kafka 4.4.0's. The fourth key hashes to Integer.MIN_VALUE, and the last is a surrogate pair.
func TestCoordinatorPartitionsMatchKafka(t *testing.T) {
	for key, want := range map[string]uint16{"billing": 9, "audit": 5, "live": 42, "polygenelubricants": 0, "\U0001F600": 1772899 % 50} {
		if got := place([]byte(key), 50); got != want {
			t.Errorf("%q is placed on partition %d, want %d", key, got, want)
		}
	}
	if got := TransactionPartition(21, 50); got != ('2'*31+'1')%50 {
		t.Errorf("transactional id 21 is placed on partition %d", got)
	}
}
