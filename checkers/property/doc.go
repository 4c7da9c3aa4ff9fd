// Package property lists the properties that runs are checked against ([Properties]) and defines their [Verdict].
package property
