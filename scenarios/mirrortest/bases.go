package mirrortest

import (
	"cmp"
	"hash/fnv"
	"regexp"
	"slices"
	"sync"

	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/corpus"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/textfile"
)

const (
	defaultFuzzSeeds = 200 // generated scenarios among the bases
	startingBases    = 8   // that the fuzzer runs before it mutates, and that a plain go test runs by default
)

// misconfigured matches the scenarios that turn off a safeguard which the properties rely on.
var misconfigured = regexp.MustCompile(`transaction-verification=0| number=`)

var builtIn = sync.OnceValue(func() []catalogue.File {
	all := slices.Concat(catalogue.All(), findings.All(), corpus.All())
	return slices.DeleteFunc(all, func(file catalogue.File) bool { return misconfigured.Match(file.Source) })
})

var builtInByBase = sync.OnceValue(func() map[uint64]catalogue.File {
	files := map[uint64]catalogue.File{}
	for _, file := range builtIn() {
		files[baseOf(file)] = file
	}
	return files
})

func baseOf(file catalogue.File) uint64 {
	hash := fnv.New64a()
	_, _ = hash.Write([]byte(file.Path)) // a hash never fails
	return hash.Sum64() & maxSeed
}

// loadBases lists the files of StartFrom, then the seeds, and then the built-in scenarios if there are no such files.
func (z *fuzzer) loadBases(t TB) {
	t.Helper()
	for _, path := range z.startFrom {
		text, err := textfile.ReadFile(path, textfile.MaxFile)
		must(t, err)
		s, err := format.Parse(path, text)
		must(t, err)
		file := ownFile{catalogue.File{Path: path, Source: text}, z.config.design(t, s)}
		must(t, runner.Runnable(s, file.design.Config))
		z.own[baseOf(file.File)], z.bases = file, append(z.bases, baseOf(file.File))
	}
	seeds := z.seedsOr(t, 0)
	z.plain = len(z.bases) + seeds
	var files []catalogue.File
	if len(z.own) == 0 {
		seeds, z.plain, files = cmp.Or(seeds, defaultFuzzSeeds), cmp.Or(seeds, startingBases), builtIn()
	}
	for i := range uint64(seeds) {
		z.bases = append(z.bases, z.first+i)
	}
	for _, file := range files {
		z.bases = append(z.bases, baseOf(file))
	}
}
