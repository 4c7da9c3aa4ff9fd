// Package codes repeats the wire constants that events carry, because checkers do not import model/wire.
package codes
