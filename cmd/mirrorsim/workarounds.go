package main

import (
	"fmt"
	"io"
	"slices"
)

// workaroundPrinter prints each workaround at most once. The zero value is ready for use.
type workaroundPrinter struct {
	printed []string
}

func (p *workaroundPrinter) print(w io.Writer, workarounds []string) {
	for _, text := range workarounds {
		if !slices.Contains(p.printed, text) {
			p.printed = append(p.printed, text)
			fmt.Fprintln(w, text)
		}
	}
}
