// Package pages generates the documentation pages that are derived from code and scenario files.
package pages
