// Package textfile decodes scenarios, recordings and histories as editors, shells and archivers save them: UTF-8 or UTF-16, with
// or without a byte order mark, optionally compressed with gzip. It also bounds the size of the files that a user names.
//
//	text, err := textfile.Decode(data)
package textfile
