package format

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"mirrorsim/model/disk"
)

// epochCacheIs expects the entries of a replica's leader epoch cache, each written EPOCH:START-OFFSET:
//
//	expect epoch-cache A/orders-0=0:0,1:5
//	expect epoch-cache B/orders-0@b1=none
type epochCacheIs struct {
	TP      TP // without a node: on the current leader
	Entries []disk.Epoch
}

// epochCacheView is the optional part of a View that EpochCacheIs needs.
type epochCacheView interface {
	// EpochCache returns the leader epoch cache of tp's replica on the given broker.
	EpochCache(broker string, tp TP) []disk.Epoch
}

const noEntries = "none"

func parseEpochCacheIs(l *line) Expectation {
	key, value := l.pair("TP=EPOCH:OFFSET,...")
	e := epochCacheIs{TP: l.parseTP(key+"="+value, key)}
	if value == noEntries {
		return e
	}
	for entry := range strings.SplitSeq(value, ",") {
		epoch, start, ok := strings.Cut(entry, ":")
		if !ok {
			l.fail(entry, "invalid epoch cache entry", "EPOCH:OFFSET", noEntries)
			break
		}
		e.Entries = append(e.Entries, disk.Epoch{
			Epoch: int32(l.epoch(entry, epoch, 0, math.MaxInt32)),
			Start: l.number(entry, start, 0, math.MaxInt64),
		})
	}
	return e
}

// AppendText appends the expectation.
func (e epochCacheIs) AppendText(dst []byte) []byte {
	return fmt.Appendf(dst, "epoch-cache %v=%s", e.TP, cmp.Or(epochCacheText(e.Entries), noEntries))
}

// Check compares the whole cache.
func (e epochCacheIs) Check(v View) error {
	log, ok := v.Log(e.TP)
	if !ok {
		return unknownLog(e.TP)
	}
	caches, ok := v.(epochCacheView)
	if !ok {
		return errors.New("this view does not show epoch caches")
	}
	m := matchEpochs(v, e.TP)
	same := func(want, got disk.Epoch) bool {
		return want.Start == got.Start && m.equal(int64(want.Epoch), int64(got.Epoch))
	}
	if got := caches.EpochCache(log.Node, e.TP); !slices.EqualFunc(e.Entries, got, same) {
		return fmt.Errorf("the epoch cache of %v on %s is %s%s", e.TP, log.Node, cmp.Or(epochCacheText(got), "empty"), m.note)
	}
	return m.bind()
}

func epochCacheText(entries []disk.Epoch) string {
	list := mapped(entries, func(e disk.Epoch) string { return fmt.Sprintf("%s:%d", epochText(int64(e.Epoch)), e.Start) })
	return strings.Join(list, ",")
}
