package plan

import (
	"bytes"
	"encoding/json"
	"regexp"
	"strconv"
)

// This file handles text that the YAML library must not get as it is.

const wantPlan = "a plan as in docs/plans.md; mirrorsim plan --example prints one"

// propertiesHead matches a file whose first key has a dot or is followed by an equals sign, as no key of a plan is.
// The errors of the YAML library would quote its values, which may be secrets.
var propertiesHead = regexp.MustCompile(`\A(?:\s|[#!][^\r\n]*[\r\n])*[a-zA-Z][\w-]*(?:(?:\.[\w-]+)+[ \t]*[=:]|[ \t]*=)`)

// jsonEscape matches a surrogate pair, or else any one escape, so that an escaped backslash does not begin another.
var jsonEscape = regexp.MustCompile(`(?i)\\ud[89ab][0-9a-f]{2}\\ud[c-f][0-9a-f]{2}|\\.`)

// jsonAsYAML rewrites the escapes of a JSON text that the YAML library refuses: surrogate pairs and the escaped slash.
// Every line keeps its number. Other text is returned as it is, because in YAML a backslash may be an ordinary character.
func jsonAsYAML(src []byte) []byte {
	if !bytes.ContainsRune(src, '\\') || !json.Valid(src) {
		return src
	}
	return jsonEscape.ReplaceAllFunc(src, func(escape []byte) []byte {
		var character string
		if json.Unmarshal([]byte(`"`+string(escape)+`"`), &character) != nil {
			return escape // the \u of a single code unit, which YAML has too
		}
		quoted := strconv.QuoteToASCII(character)
		return []byte(quoted[1 : len(quoted)-1])
	})
}
