package textfile

import (
	"bytes"
	"regexp"

	"golang.org/x/text/encoding/unicode"
)

// yaml12Directive matches the start of a file up to its %YAML 1.2 directive, and captures the percent sign. Only blank lines, comments
// and %TAG directives can precede it, and only a comment can follow it on its line.
var yaml12Directive = regexp.MustCompile(`\A\x{FEFF}?(?:[ \t]*(?:#.*)?\r?\n|%TAG.*\n)*(%)YAML[ \t]+1\.2(?:[ \t]+#[^\r\n]*|[ \t]*)\r?\n`)

// HideYAMLVersion returns src with its %YAML 1.2 directive turned into a comment, because the YAML library accepts only version 1.1
// there. Every line and column keeps its number, and src is not changed. The result is in UTF-8 if it had the directive.
func HideYAMLVersion(src []byte) []byte {
	text := FromUTF16(src)
	match := yaml12Directive.FindSubmatchIndex(text)
	if match == nil {
		return src
	}
	hidden := bytes.Clone(text)
	hidden[match[2]] = '#'
	return hidden
}

// FromUTF16 converts text that begins with a UTF-16 byte order mark, as the YAML library does. It returns any other text as it is.
func FromUTF16(src []byte) []byte {
	if text, err := unicode.UTF16(unicode.LittleEndian, unicode.ExpectBOM).NewDecoder().Bytes(src); err == nil {
		return text
	}
	return src
}
