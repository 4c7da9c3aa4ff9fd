//go:build linux

package audit

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"io"
	"os"
	"strings"
	"syscall"
	"testing"
)

// BenchmarkAudit audits two logs of 64 MiB (1 GiB with -short=false). It reports the CPU time relative to reading the same files
// through CRC-32C, and the peak memory of the process so far.
func BenchmarkAudit(b *testing.B) {
	for _, c := range []struct {
		name    string
		records int // per batch, of about 250 bytes each
		mirror  func(batch []byte, progress float64) []byte
		want    Status
	}{
		{"equal/16KB", 64, nil, Consistent},
		{"equal/1KB", 4, nil, Consistent},
		{"equal/300B", 1, nil, Consistent},
		{"diverged/16KB", 64, func(batch []byte, progress float64) []byte {
			batch[15] = byte(2 * progress) // the leader epoch
			return batch
		}, Diverged},
		{"compacted/16KB", 64, func(batch []byte, progress float64) []byte {
			if progress < 0.25 {
				return nil
			}
			return batch
		}, Consistent},
	} {
		b.Run(c.name, func(b *testing.B) {
			source, mirror := writeLarge(b, c.records, nil), writeLarge(b, c.records, c.mirror)
			var baseline, audit float64
			for b.Loop() {
				start := cpuSeconds(b)
				checksum(b, source)
				checksum(b, mirror)
				middle := cpuSeconds(b)
				r, err := Run(b.Context(), source, mirror, Options{LME: map[string]LME{"": {}}})
				if err != nil || r.Partitions[0].Status != c.want {
					b.Fatal(r, err)
				}
				baseline, audit = baseline+middle-start, audit+cpuSeconds(b)-middle
			}
			b.ReportMetric(audit/baseline, "x-checksum")
			b.ReportMetric(float64(usage(b).Maxrss)/1024, "peak-MB")
		})
	}
}

// writeLarge writes a log whose second half repeats the distinct keys of its first half.
func writeLarge(b *testing.B, records int, edit func([]byte, float64) []byte) string {
	const key = "KKKKKKKK"
	batch := encode(b, "0@0:"+strings.Repeat(","+key+"="+strings.Repeat("v", 232), records)[1:])
	var keys [][]byte
	for i := range batch {
		if bytes.HasPrefix(batch[i:], []byte(key)) {
			keys = append(keys, batch[i:])
		}
	}
	n := 1 << 30 / len(batch)
	if testing.Short() {
		n /= 16
	}
	dir := b.TempDir()
	f, err := os.Create(segment(dir, 0))
	check(b, err)
	w := bufio.NewWriterSize(f, 1<<20)
	for i := range n {
		binary.BigEndian.PutUint64(batch, uint64(i*records))
		for j, k := range keys {
			binary.BigEndian.PutUint64(k, uint64(i%(n/2)*records+j))
		}
		out := seal(batch)
		if edit != nil {
			out = edit(out, float64(i)/float64(n))
		}
		if _, err := w.Write(out); err != nil {
			b.Fatal(err)
		}
	}
	check(b, w.Flush())
	check(b, f.Close())
	for range 2 { // the first reads of a new file cost more, which would inflate the baseline
		checksum(b, dir)
	}
	return dir
}

func checksum(b *testing.B, dir string) {
	f, err := os.Open(segment(dir, 0))
	check(b, err)
	_, err = io.CopyBuffer(crc32.New(castagnoli), struct{ io.Reader }{f}, make([]byte, 128<<10))
	check(b, err)
	check(b, f.Close())
}

func usage(b *testing.B) (u syscall.Rusage) {
	check(b, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
	return u
}

func cpuSeconds(b *testing.B) float64 {
	u := usage(b)
	return float64(u.Utime.Nano()+u.Stime.Nano()) / 1e9
}
