package logdir

import (
	"bufio"
	"fmt"
	"io"
	"strings"
)

// AbortedTxn is an entry of a transaction index. A read_committed consumer skips the producer's batches from offset First to the
// ABORT marker at Last. The broker stops searching the index at an entry whose LastStable is beyond the fetched range.
type AbortedTxn struct{ ProducerID, First, Last, LastStable int64 }

// Indexed reports whether the segment has an offset index. Without one, a broker rebuilds the transaction index too when it starts.
// A .swap segment always counts as indexed, because the broker creates its offset index before it looks for missing ones.
func (s Segment) Indexed() bool {
	return strings.HasSuffix(s.Path, swapSuffix) || exists(s.OffsetIndex())
}

// OffsetIndex returns the path of the segment's offset index.
func (s Segment) OffsetIndex() string { return s.sibling(".index") }

// sibling returns the path of one of the segment's indexes. Those of N.log.swap are N.index.swap and so on. A broker renames the log
// first, so N.log can have such an index too, once N.log.swap is gone.
func (s Segment) sibling(extension string) string {
	log, isSwap := strings.CutSuffix(s.Path, swapSuffix)
	path := strings.TrimSuffix(log, ".log") + extension
	if isSwap || exists(path+swapSuffix) && !exists(log+swapSuffix) {
		return path + swapSuffix
	}
	return path
}

// ReadTxnIndex returns the entries of the segment's transaction index in the file's order, or none if there is no such file.
func (s Segment) ReadTxnIndex() (entries []AbortedTxn, _ error) {
	const entryBytes = 2 + 4*8 // the version and the fields
	path := s.sibling(".txnindex")
	f, err := optional(openRegular(path, s.Size/headerSize*entryBytes))
	if f == nil {
		return nil, err
	}
	defer func() { _ = f.Close() }()
	index, e := bufio.NewReader(f), make([]byte, entryBytes)
	for {
		switch _, err := io.ReadFull(index, e); {
		case err == io.EOF:
			return entries, nil
		case err != nil && err != io.ErrUnexpectedEOF:
			return entries, err
		case err != nil || e[0] != 0 || e[1] != 0:
			return entries, fmt.Errorf("%s: entry %d is incomplete or not of version 0", path, len(entries)+1)
		}
		entry := AbortedTxn{int64At(e, 2), int64At(e, 10), int64At(e, 18), int64At(e, 26)}
		if entry == (AbortedTxn{}) { // a hole in the file: a marker follows its first offset
			return entries, fmt.Errorf("%s: entry %d is all zeros", path, len(entries)+1)
		}
		entries = append(entries, entry)
	}
}
