// Package wirenames has names of package wire that events print too. Package event may not import wire.
package wirenames
