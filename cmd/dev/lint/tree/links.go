package tree

import (
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"strings"
)

var (
	codeBlock   = regexp.MustCompile("(?ms)^[ \t]*```.*?^[ \t]*```[ \t]*$")
	codeSpan    = regexp.MustCompile("`[^`\n]*`")
	link        = regexp.MustCompile(`\]\(([^()\s]+)\)`)
	heading     = regexp.MustCompile(`(?m)^#{1,6} +(.+?) *#*$`)
	punctuation = regexp.MustCompile(`[^\p{L}\p{N} _-]`)
)

// links checks that every relative link of a Markdown page leads to a file, and to a heading if it has an anchor.
func (c *checker) links(name, page string) {
	prose := codeSpan.ReplaceAllString(codeBlock.ReplaceAllString(page, ""), "")
	for _, m := range link.FindAllStringSubmatch(prose, -1) {
		if strings.Contains(m[1], "://") || strings.HasPrefix(m[1], "mailto:") {
			continue
		}
		file, anchor, _ := strings.Cut(m[1], "#")
		target := name
		if file != "" {
			target = path.Join(path.Dir(name), file)
		}
		if _, err := fs.Stat(c.root, target); err != nil {
			c.report(name, "link %s: no such file", m[1])
		} else if anchor != "" && !anchors(c.texts[target])[anchor] {
			c.report(name, "link %s: no such heading", m[1])
		}
	}
}

// anchors returns the anchors of a page's headings as GitHub makes them: lower case, without punctuation, numbered when repeated.
func anchors(page string) map[string]bool {
	found, times := map[string]bool{}, map[string]int{}
	for _, m := range heading.FindAllStringSubmatch(codeBlock.ReplaceAllString(page, ""), -1) {
		a := strings.ReplaceAll(punctuation.ReplaceAllString(strings.ToLower(m[1]), ""), " ", "-")
		if n := times[a]; n > 0 {
			found[fmt.Sprint(a, "-", n)] = true
		} else {
			found[a] = true
		}
		times[a]++
	}
	return found
}
