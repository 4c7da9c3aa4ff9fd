package textfile

import (
	"bytes"
	"regexp"

	"golang.org/x/text/encoding/unicode"
)

const (
	lineEnd = `(?:\r\n?|\n)`
	// yaml12Line captures the percent sign of a %YAML 1.2 directive. Only a comment can follow the directive on its line.
	yaml12Line = `(%)YAML[ \t]+1\.2(?:[ \t]+#[^\r\n]*|[ \t]*)` + lineEnd
	// prologueLines are the other lines that can precede a document: blank lines, comments and %TAG directives.
	prologueLines = `(?:(?:[ \t]*(?:#[^\r\n]*)?|%TAG[^\r\n]*)` + lineEnd + `)*`
)

// yaml12Directives match the directive of a file's first document, and that of any later one. Neither can be part of a scalar.
var yaml12Directives = []*regexp.Regexp{
	regexp.MustCompile(`\A\x{FEFF}?` + prologueLines + yaml12Line),
	regexp.MustCompile(`\n` + yaml12Line + prologueLines + `---\s`),
}

// HideYAMLVersion returns src with each %YAML 1.2 directive turned into a comment, because the YAML library accepts only version 1.1
// there. Every line and column keeps its number, and src is not changed. The result is in UTF-8 if it had the directive.
func HideYAMLVersion(src []byte) []byte {
	text := FromUTF16(src)
	var matches [][]int
	for _, directive := range yaml12Directives {
		matches = append(matches, directive.FindAllSubmatchIndex(text, -1)...)
	}
	if len(matches) == 0 {
		return src
	}
	hidden := bytes.Clone(text)
	for _, match := range matches {
		hidden[match[2]] = '#'
	}
	return hidden
}

// FromUTF16 converts text that begins with a UTF-16 byte order mark, as the YAML library does. It returns any other text as it is.
func FromUTF16(src []byte) []byte {
	if text, err := unicode.UTF16(unicode.LittleEndian, unicode.ExpectBOM).NewDecoder().Bytes(src); err == nil {
		return text
	}
	return src
}
