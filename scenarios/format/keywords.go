package format

// Keywords returns the words that the parser accepts at the start of a statement, after "until", after "expect", and as an error code.
func Keywords() (first, afterUntil, afterExpect, errorCodes []string) {
	return keywords(), conditionKeywords(), expectKeywords(), codeNames()
}
