package runner

import "testing"

func TestWhichExpectationsCheckRecords(t *testing.T) {
	for text, want := range map[string]bool{
		"expect no-loss":                true,
		"expect exactly-once app":       true,
		"expect passed-over g B/t-0=2":  true,
		"expect discarded A/t-*<=2":     true,
		"expect duplicates B/t-0=0":     true,
		"expect copied-again A/t-0=5":   false,
		"expect hw A/t-0=5":             false,
		"expect error 3=INVALID_CONFIG": false,
	} {
		if got := checksRecords(Failure{Text: text}); got != want {
			t.Errorf("%s: got %t, want %t", text, got, want)
		}
	}
}
