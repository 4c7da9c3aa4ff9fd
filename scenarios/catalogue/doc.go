// Package catalogue embeds the catalogue of test cases, one .scn file per case.
//
//	file, err := catalogue.Find("F1")
package catalogue
