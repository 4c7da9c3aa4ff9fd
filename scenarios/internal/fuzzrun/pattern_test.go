package fuzzrun

import "testing"

func TestSelectsInputs(t *testing.T) {
	for pattern, want := range map[string]bool{
		"":                        false,
		"FuzzA":                   false,
		"FuzzA/":                  false,
		"FuzzA/.":                 false,
		"FuzzA/seed#":             false,
		"TestB/one|FuzzA":         false,
		"FuzzA|TestB/one":         false,
		"FuzzA/one|Fuzz":          false,
		"Fuzz[^/(]+":              false,
		`FuzzA\/?`:                false,
		"^FuzzA$/^seed#0$":        true,
		"/0123abcd":               true,
		"TestB|FuzzA/one":         true,
		"(FuzzA|FuzzB)/(one|two)": true,
	} {
		if got := selectsInputs(pattern, "FuzzA"); got != want {
			t.Errorf("-run %q selects single inputs: %t", pattern, got)
		}
	}
}
