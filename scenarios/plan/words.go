package plan

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/dustin/go-humanize"
	"github.com/dustin/go-humanize/english"

	"mirrorsim/scenarios/wording"
)

// scenarioWord matches the scenario's names for the partition, a replica of it, a broker or a cluster.
var scenarioWord = regexp.MustCompile(`\b([AB])/[A-Za-z0-9._-]+\.\d+-0(?:(?:@| on )([ab]\d+))?\b|\b(?:broker )?([ab]\d+)\b|\b[AB]\b`)

// translate replaces the scenario's names with those that the file has for p. It takes one pass, as a real cluster may be called A.
func (s *study) translate(p *part, text string) string {
	cluster := func(letter string) string { return s.Clusters[letter[0]-'A'].Name }
	broker := func(name string) string {
		c := int(name[0] - 'a')
		if i, err := strconv.Atoi(name[1:]); err == nil && i < len(p.sides[c].brokers) {
			return fmt.Sprintf("broker %d of %s", p.sides[c].brokers[i], s.Clusters[c].Name)
		}
		return "another broker of " + s.Clusters[c].Name
	}
	return scenarioWord.ReplaceAllStringFunc(text, func(w string) string {
		switch m := scenarioWord.FindStringSubmatch(w); {
		case m[2] != "":
			return p.title() + " on " + broker(m[2])
		case m[1] != "":
			return p.title() + " on " + cluster(m[1])
		case m[3] != "":
			return broker(m[3])
		}
		return cluster(w)
	})
}

// title returns the partition as Kafka prints it.
func (p *part) title() string { return p.load.topic.Name + "-" + strconv.Itoa(p.Index) }

func titles(parts []*part) []string {
	return named(parts, func(p **part) string { return (*p).title() })
}

// when returns the text if the condition holds, and otherwise "".
func when(condition bool, text string) string {
	if condition {
		return text
	}
	return ""
}

// several returns a number with a regular noun: "1 run", "1,200 runs".
func several(n int, noun string) string { return english.Plural(n, noun, "") }

// maxNames is how many names a sentence lists.
const maxNames = 4

// few returns the first distinct names, followed by the number of the others.
func few(names []string) (some []string) {
	seen := map[string]bool{}
	for _, n := range names {
		if !seen[n] && len(some) < maxNames {
			some = append(some, n)
		}
		seen[n] = true
	}
	if n := len(seen) - maxNames; n > 0 {
		some = append(some, several(n, "other"))
	}
	return some
}

// joinClauses joins the clauses that are not empty.
func joinClauses(clauses ...string) string {
	return strings.Join(slices.DeleteFunc(clauses, func(c string) bool { return c == "" }), "; ")
}

// remarks collects the subjects of each remark, so that it is printed once.
type remarks struct {
	order    []string
	subjects map[string][]string
}

func (r *remarks) add(subject, remark string) {
	if r.subjects == nil {
		r.subjects = map[string][]string{}
	}
	if r.subjects[remark] == nil {
		r.order = append(r.order, remark)
	}
	r.subjects[remark] = append(r.subjects[remark], subject)
}

// lines returns "subjects: remark" for each remark.
func (r *remarks) lines() (lines []string) {
	for _, remark := range r.order {
		subjects := wording.And(few(r.subjects[remark]))
		lines = append(lines, subjects+when(subjects != "", ": ")+remark)
	}
	return lines
}

// records is so many records, in words.
func records(n int64) string {
	return english.Plural(int(n), "record", "")
}

// spread is a number or a range of numbers of records.
func spread(least, most int64, about bool) string {
	return when(about, "about ") + when(least != most, humanize.Comma(least)+" to ") + humanize.Comma(most)
}
