package textfile

import (
	"bytes"
	"regexp"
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
	regexp.MustCompile(`\A` + prologueLines + yaml12Line),
	regexp.MustCompile(`\n` + yaml12Line + prologueLines + `---\s`),
}

// HideYAMLVersion returns src with each %YAML 1.2 directive turned into a comment, because the YAML library accepts only version 1.1
// there. Every line and column keeps its number, and src is not changed. src is UTF-8 without a byte order mark.
func HideYAMLVersion(src []byte) []byte {
	var matches [][]int
	for _, directive := range yaml12Directives {
		matches = append(matches, directive.FindAllSubmatchIndex(src, -1)...)
	}
	if len(matches) == 0 {
		return src
	}
	hidden := bytes.Clone(src)
	for _, match := range matches {
		hidden[match[2]] = '#'
	}
	return hidden
}
