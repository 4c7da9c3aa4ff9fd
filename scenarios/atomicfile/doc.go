// Package atomicfile replaces a file whole or not at all. The library and the commands write their results with it.
//
//	err := atomicfile.Write("sweep.json", data)
//
// The new content goes to a temporary file in the same directory, which is synced and then renamed. A link is replaced, not followed.
package atomicfile
