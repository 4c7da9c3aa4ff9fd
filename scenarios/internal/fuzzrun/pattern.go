package fuzzrun

import "regexp"

// selectsInputs reports whether a -run pattern, under which the target runs, selects single inputs of it.
// A pattern for all starting inputs, such as Target/seed#, does not.
func selectsInputs(pattern, target string) bool {
	for _, alternative := range splitPattern(pattern, '|') {
		levels := splitPattern(alternative, '/')
		if matches(levels[0], target) && (len(levels) == 1 || matches(levels[1], "seed#")) {
			return false
		}
	}
	return true
}

// splitPattern splits a pattern as package testing does: at each separator that is not escaped, in brackets or in parentheses.
func splitPattern(pattern string, separator byte) (parts []string) {
	var start, brackets, parentheses int
	for i := 0; i < len(pattern); i++ {
		switch c := pattern[i]; {
		case c == '\\':
			i++
		case c == '[':
			brackets++
		case c == ']':
			brackets = max(brackets-1, 0)
		case brackets > 0:
		case c == '(':
			parentheses++
		case c == ')':
			parentheses--
		case c == separator && parentheses == 0:
			parts = append(parts, pattern[start:i])
			start = i + 1
		}
	}
	return append(parts, pattern[start:])
}

func matches(pattern, name string) bool {
	matched, _ := regexp.MatchString(pattern, name) // package testing has checked the pattern
	return matched
}
