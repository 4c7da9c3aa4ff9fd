package pages

import (
	"regexp"
	"slices"
	"strings"
)

// formerTitles are the headings that earlier releases of FINDINGS.md gave a root cause or one of its variants.
// Their anchors stay, so that saved links still lead to the finding.
var formerTitles = map[string][]string{
	"acl-that-changes-sides":        {"After a failback, an ACL moves back and forth between the clusters"},
	"fetcher-of-a-deposed-leader":   {"A deposed leader's fetcher fails the promoted partition"},
	"first-mirror-over-own-records": {"Failback wipes a partition that the new source lacks"},
	"promoted-without-configs":      {"An early failover drops the topic's configs"},
	"retention-after-failover": {
		"Deleting the topic on the old source makes the promoted topic unwritable",
		"Shortening retention on the old source erases the promoted topic",
	},
	"start-that-undoes-a-stop": {"A retried start request undoes a failover"},
}

// formerTargets returns a link target for each former title of a finding.
func formerTargets(e *entry) string {
	var b strings.Builder
	for _, title := range formerTitles[e.Name] {
		b.WriteString(`<a id="` + anchor(title) + `"></a>`)
	}
	return b.String()
}

var quotedName = regexp.MustCompile("`[a-z-]+`")

// linkFindings turns each quoted name of another root cause into a link, for a page in findingsDir.
func linkFindings(text string) (string, error) {
	r, err := rank()
	return quotedName.ReplaceAllStringFunc(text, func(quoted string) string {
		name := strings.Trim(quoted, "`")
		if !slices.ContainsFunc(r.All(), func(e *entry) bool { return e.Name == name }) {
			return quoted
		}
		return "[" + quoted + "](" + name + ".md)"
	}), err
}
