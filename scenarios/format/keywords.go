package format

// Keywords returns the words that the parser accepts at the start of a statement, after "until" and after "expect".
func Keywords() (first, afterUntil, afterExpect []string) {
	return keywords(), conditionKeywords(), expectKeywords()
}
