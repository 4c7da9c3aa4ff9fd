package plan

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/dustin/go-humanize"
	"github.com/dustin/go-humanize/english"
	"go.yaml.in/yaml/v4"
	"golang.org/x/text/unicode/runenames"

	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/textfile"
)

// reader walks the nodes of a plan's file and gathers what is wrong with it.
type reader struct {
	file    string
	src     []byte
	errs    []*format.SyntaxError
	refused map[string][]string // by what it names, such as "topic": names that stand in the file, whose entries are refused
}

// mostErrors is how many errors of one file are told, as of a scenario.
const mostErrors = 10

// largest is the largest number of a plan: every larger one would not survive JSON.
const largest = 1 << 53

// root is the top mapping of the file; nil, with an error noted, where there is none.
func (r *reader) root(src []byte) *yaml.Node {
	if line := lineBeyondLimit(src); line > 0 {
		r.tooLarge(line)
		return nil
	}
	if head := propertiesHead.Find(src); head != nil {
		r.errs = append(r.errs, &format.SyntaxError{File: r.file, Line: bytes.Count(head, []byte("\n")) + 1,
			Message: "this looks like a Java properties file", Want: []string{wantPlan}})
		return nil
	}
	var doc yaml.Node
	for decoder := yaml.NewDecoder(bytes.NewReader(textfile.HideYAMLVersion(jsonAsYAML(src)))); ; {
		var next yaml.Node
		if err := decoder.Decode(&next); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			r.notYAML(src, err)
			return nil
		}
		switch {
		case len(next.Content) == 0 || next.Content[0].Tag == "!!null":
		case doc.Content != nil:
			r.fail(next.Content[0], "", "a second YAML document begins here", "one plan in a file, without ---")
			return nil
		default:
			doc = next
		}
	}
	if doc.Content == nil {
		r.errs = append(r.errs, &format.SyntaxError{File: r.file, Line: 1, Message: "the file is empty", Want: topKeys})
		return nil
	}
	if top := doc.Content[0]; top.Kind == yaml.ScalarNode { // it may be the whole text of a file with secrets
		top.Value = textfile.WithoutValue(top.Value)
	}
	if !r.resolve(doc.Content[0]) {
		return nil
	}
	return doc.Content[0]
}

func (r *reader) tooLarge(line int) {
	r.errs = append(r.errs, &format.SyntaxError{File: r.file, Line: line, Message: "the plan is too large",
		Want: []string{"at most " + humanize.Comma(maxNodes) + " keys and values, with aliases expanded; split the topics over several plans"}})
}

// maxNodes bounds the memory of the YAML parser, which needs about 200 bytes for each key, value and list entry.
const maxNodes = 6_000_000

// lineBeyondLimit returns the line at which the file may exceed maxNodes, or 0. Every node needs one of a few punctuation marks.
func lineBeyondLimit(src []byte) int {
	nodes, line, keyed := 0, 1, false
	for i, b := range src {
		switch b {
		case '\n':
			line++
		case ':', '?':
			nodes, keyed = nodes+2, true
		case ',': // in a mapping, an entry without a colon still makes two nodes
			if !keyed {
				nodes += 2
			}
			keyed = false
		case '[', '{':
			nodes, keyed = nodes+1, false
		case '-':
			if i+1 < len(src) && src[i+1] <= ' ' {
				nodes++
			}
		}
		if nodes > maxNodes {
			return line
		}
	}
	return 0
}

func (r *reader) notYAML(src []byte, err error) {
	e := &format.SyntaxError{File: r.file, Line: 1, Want: []string{wantPlan},
		Message: "neither YAML nor JSON: " + strings.ReplaceAll(err.Error(), "\n", " ")}
	var at *yaml.LoadError
	if errors.As(err, &at) {
		e.Line, e.Message = max(at.Mark.Line, 1), "neither YAML nor JSON: "+clip(at.Message)
		e.Message += r.oddInLines(1, e.Line-1) // the parser may notice only lines later
		if strings.Contains(at.Message, "tab character") || characterAt(src, at.Mark) == '\t' {
			e.Word, e.Message, e.Want = "\t", "YAML takes no tabs for indentation", []string{"spaces"}
		}
	}
	r.errs = append(r.errs, cmp.Or(r.markdownFence(e.Line), e))
}

// characterAt returns the character at a mark of the YAML scanner, or 0. The mark's index counts characters.
// A mark without a line comes from the decoder of the encoding instead, and is at no character.
func characterAt(src []byte, mark yaml.Mark) rune {
	index := 0
	for _, c := range string(src) {
		if index == mark.Index && mark.Line > 0 {
			return c
		}
		index++
	}
	return 0
}

// Bounds that keep errors short, whatever the file holds.
const (
	maxWord     = 80   // bytes of a word in a message
	maxScalar   = 2000 // bytes of a name or value
	maxNoted    = 1000 // errors that are kept
	maxAccepted = 16   // alternatives in a message
)

// Bounds on the lists whose length multiplies the work.
const (
	maxBrokers = 1000
	maxEpochs  = 10_000
	maxMirrors = 1000
	maxSteps   = 1000
)

// tooMany refuses a list or mapping with more than most entries, at the first one too many.
func (r *reader) tooMany(n *yaml.Node, message string, most int) bool {
	first := most
	if n.Kind == yaml.MappingNode {
		first *= 2
	}
	if len(n.Content) > first {
		r.fail(n.Content[first], "", message, "at most "+humanize.Comma(int64(most)))
	}
	return len(n.Content) > first
}

// clip shortens a word for a message.
func clip(word string) string {
	if len(word) <= maxWord {
		return word
	}
	return strings.ToValidUTF8(word[:maxWord], "") + "..."
}

// fail notes an error at a node; word is what is wrong, as the file has it.
func (r *reader) fail(n *yaml.Node, word, message string, want ...string) {
	if len(r.errs) >= maxNoted {
		r.errs = append(r.errs, r.errs[0]) // callers compare the length, and onceEach drops the repeat
		return
	}
	if len(want) > maxAccepted {
		want = append(want[:maxAccepted:maxAccepted], "...")
	}
	r.errs = append(r.errs, &format.SyntaxError{File: r.file, Line: n.Line, Word: clip(word), Message: message, Want: want})
}

// refuse notes that the entry of a name is refused: what names it later on is not wrong for that.
func (r *reader) refuse(what, name string) {
	if r.refused == nil {
		r.refused = map[string][]string{}
	}
	r.refused[what] = append(r.refused[what], name)
}

// err is all that was noted, the first of the file in front; nil if nothing was.
func (r *reader) err() error {
	if len(r.errs) == 0 {
		return nil
	}
	slices.SortStableFunc(r.errs, func(a, b *format.SyntaxError) int { return a.Line - b.Line })
	r.errs = onceEach(r.errs)
	for _, e := range r.errs {
		e.Message += cmp.Or(oddCharacter("", e.Word+strings.Join(e.Want, ""), true), r.oddInLines(e.Line, e.Line))
		e.Message, e.Want = textfile.Escape(e.Message), named(e.Want, func(w *string) string { return textfile.Escape(*w) })
	}
	first := r.errs[0]
	first.More = r.errs[1:min(len(r.errs), mostErrors)]
	return first
}

// oddInLines names an odd character in the last of the lines from first to last that has one outside its comment.
func (r *reader) oddInLines(first, last int) (text string) {
	const searched = 1 << 20 // bytes of a line
	n := 0
	for line := range bytes.Lines(r.src) {
		if n++; first <= n && n <= last {
			line = line[:min(len(line), searched)]
			text = cmp.Or(oddCharacter(fmt.Sprint(" in line ", n), comment.ReplaceAllString(string(line), ""), false), text)
		}
	}
	return text
}

var comment = regexp.MustCompile(`(^|[ \t])#.*`)

// oddCharacter names the first character of text that is not ASCII, since it may be invisible or look like another. Letters count
// only if asked for, because free text may have them.
func oddCharacter(where, text string, letters bool) string {
	for _, c := range text {
		if c > unicode.MaxASCII && c != unicode.ReplacementChar && (letters || !unicode.IsLetter(c)) {
			return fmt.Sprintf("; found the non-ASCII character %U %s%s", c, runenames.Name(c), where)
		}
	}
	return ""
}

// onceEach are the errors without those that say of another line what one before says: a name that is wrong throughout is one mistake.
func onceEach(errs []*format.SyntaxError) (list []*format.SyntaxError) {
	again := map[*format.SyntaxError][]string{}
	for _, e := range errs {
		same := func(o *format.SyntaxError) bool {
			return e == o || e.Word != "" && o.Word == e.Word && o.Message == e.Message && slices.Equal(o.Want, e.Want)
		}
		if i := slices.IndexFunc(list, same); i < 0 {
			if len(list) < mostErrors {
				list = append(list, e)
			}
		} else if line := strconv.Itoa(e.Line); e.Line > list[i].Line {
			again[list[i]] = append(again[list[i]], line)
		}
	}
	for e, lines := range again {
		lines = few(lines)
		e.Message += fmt.Sprintf(", also in %s %s", english.PluralWord(len(lines), "line", "lines"), strings.Join(lines, ", "))
	}
	return list
}

// pair is one entry of a mapping.
type pair struct {
	name       string
	key, value *yaml.Node
}

// pairs are the entries of a mapping, each name once. what says of what, for the error.
func (r *reader) pairs(n *yaml.Node, what string) (list []pair) {
	if n.Kind != yaml.MappingNode {
		r.fail(n, wordOf(n), what+" is a mapping", shapeOf("a plan", what, "NAME: VALUE"))
		return nil
	}
	r.joinThousands(n)
	seen := map[string]bool{}
	for i := 0; i+1 < len(n.Content); i += 2 {
		k, v := n.Content[i], n.Content[i+1]
		switch {
		case k.Kind != yaml.ScalarNode || len(k.Value) > maxScalar:
			r.fail(k, wordOf(k), "not a name for an entry of "+what)
		case seen[k.Value]:
			r.fail(k, k.Value, what+" has this entry already")
		default:
			seen[k.Value] = true
			list = append(list, pair{k.Value, k, v})
		}
	}
	return list
}

var (
	leading   = regexp.MustCompile(`^-?[0-9]{1,3}$`)
	thousands = regexp.MustCompile(`^[0-9]{3}$`)
	digits    = regexp.MustCompile(`^-?[0-9]+$`)
)

// joinThousands puts numbers together that are written with commas, as in {end: 1,500,020}, where YAML reads 1 and two entries without a
// value. That is one mistake, and nothing else is to be said of the parts.
func (r *reader) joinThousands(n *yaml.Node) {
	var joined []*yaml.Node
	for i := 0; i+1 < len(n.Content); i += 2 {
		v, written := n.Content[i+1], n.Content[i+1].Value
		joined = append(joined, n.Content[i], v)
		for leading.MatchString(v.Value) && i+3 < len(n.Content) && n.Content[i+3].Tag == "!!null" &&
			thousands.MatchString(n.Content[i+2].Value) {
			i += 2
			written += "," + n.Content[i].Value
		}
		if written != v.Value {
			v.Value = strings.ReplaceAll(written, ",", "")
			r.fail(v, written, "a number has no commas", v.Value)
		}
	}
	n.Content = joined
}

// hasKey reports whether a mapping has the key, even without a value.
func hasKey(mapping *yaml.Node, key string) bool {
	for entry := range slices.Chunk(mapping.Content, 2) {
		if entry[0].Value == key {
			return true
		}
	}
	return false
}

// fields are the entries of a mapping that may have these keys and no other, and must have those of required.
func (r *reader) fields(n *yaml.Node, what string, keys, required []string) map[string]*yaml.Node {
	found := map[string]*yaml.Node{}
	var unknown []string
	for _, p := range r.pairs(n, what) {
		if !slices.Contains(keys, p.name) {
			unknown = append(unknown, p.name)
			r.fail(p.key, p.name, "unknown key of "+what, keys...)
			continue
		}
		if p.value.Tag == "!!null" {
			r.fail(p.key, p.name, "this key of "+what+" has no value", valueOf(what, p.name))
			continue
		}
		found[p.name] = p.value
	}
	if n.Kind != yaml.MappingNode {
		return found
	}
	for _, k := range required {
		written := found[k] != nil || hasKey(n, k)
		if !written && !misspelt(unknown, k, keys) {
			r.fail(n, "", what+" lacks "+k, valueOf(what, k))
		}
	}
	return found
}

// misspelt tells whether one of the unknown keys is likely to be meant for a key: that is said of the unknown one already.
func misspelt(unknown []string, key string, keys []string) bool {
	return slices.ContainsFunc(unknown, func(u string) bool { return format.Nearest(u, keys) == key })
}

// wordOf is a node as an error names it.
func wordOf(n *yaml.Node) string {
	switch n.Kind {
	case yaml.MappingNode:
		return "{...}"
	case yaml.SequenceNode:
		return "[...]"
	}
	first, _, more := strings.Cut(n.Value, "\n")
	if more {
		first += " ..."
	}
	return first
}

// text is a word or a number, as it is written.
func (r *reader) text(n *yaml.Node, what string) string {
	if n.Kind != yaml.ScalarNode || n.Tag == "!!null" || len(n.Value) > maxScalar {
		r.fail(n, wordOf(n), what+" must be one word of at most 2000 bytes")
		return ""
	}
	return n.Value
}

// oneOf returns the word that the node holds. Case is ignored if no word matches exactly.
func (r *reader) oneOf(n *yaml.Node, what string, words ...string) string {
	before := len(r.errs)
	s := r.text(n, what)
	if len(r.errs) > before || slices.Contains(words, s) {
		return s
	}
	if i := slices.IndexFunc(words, func(w string) bool { return strings.EqualFold(w, s) }); i >= 0 {
		return words[i]
	}
	r.fail(n, s, "not "+what, words...)
	return ""
}

// isNone reports whether a node says that there is no leader or offset, in any of the ways of Kafka's tools.
func isNone(n *yaml.Node) bool {
	return strings.EqualFold(n.Value, "none") || n.Value == "-" || n.Value == "-1"
}

// number is a whole number from least to most.
func (r *reader) number(n *yaml.Node, what string, least, most int64) int64 {
	v, err := strconv.ParseInt(n.Value, 10, 64)
	if whole := strings.ReplaceAll(n.Value, ",", ""); whole != n.Value && n.Kind == yaml.ScalarNode && digits.MatchString(whole) {
		r.fail(n, wordOf(n), "a number has no commas", clip(whole))
		return least
	}
	if n.Kind != yaml.ScalarNode || err != nil || v < least || v > most {
		r.fail(n, wordOf(n), what+" must be a whole number", fmt.Sprintf("%d to %d", least, most))
		return least
	}
	return v
}

// offset is a number from 0, or nil where the node is.
func (r *reader) offset(n *yaml.Node, what string) *int64 {
	if n == nil {
		return nil
	}
	return new(r.number(n, what, 0, largest))
}

// flag reads an optional key that is true or false.
func (r *reader) flag(f map[string]*yaml.Node, key string, otherwise bool) bool {
	if f[key] == nil {
		return otherwise
	}
	return r.truth(f[key], key)
}

// optionalDuration returns nil for a nil node.
func (r *reader) optionalDuration(n *yaml.Node, what string) *id.Duration {
	if n == nil {
		return nil
	}
	return new(r.duration(n, what))
}

func (r *reader) truth(n *yaml.Node, what string) bool {
	switch strings.ToLower(n.Value) {
	case "true", "yes", "on":
		return true
	case "false", "no", "off":
	default:
		r.fail(n, wordOf(n), what+" must be true or false", "true", "false")
	}
	return false
}

// duration is a time such as 30s or 1h30m.
func (r *reader) duration(n *yaml.Node, what string) id.Duration {
	d, err := id.ParseDuration(n.Value)
	if n.Kind != yaml.ScalarNode || err != nil || d < 0 || d > longest {
		r.fail(n, wordOf(n), what+" must be a duration", "numbers with d, h, m, s, ms or us, up to 1000h, such as 30s or 1h30m")
		return 0
	}
	return d
}

// longest is the longest time of a plan.
const longest = 1000 * 60 * id.Minute

// words are a list, or a single word.
func (r *reader) words(n *yaml.Node, what string) (list []string) {
	if n.Kind == yaml.ScalarNode {
		return []string{r.text(n, what)}
	}
	if n.Kind != yaml.SequenceNode || len(n.Content) == 0 {
		r.fail(n, wordOf(n), what+" is a list", "[NAME, NAME]")
		return nil
	}
	seen := map[string]bool{}
	for _, x := range n.Content {
		s := r.text(x, what)
		if seen[s] {
			r.fail(x, s, what+" names this twice")
			continue
		}
		seen[s] = true
		list = append(list, s)
	}
	return list
}
