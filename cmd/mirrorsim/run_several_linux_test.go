package main

import (
	"fmt"
	"os"
	"testing"
)

func TestOneOfSeveralScenariosCanBeAPipe(t *testing.T) {
	r, w, err := os.Pipe()
	noError(t, err)
	defer func() { noError(t, r.Close()) }()
	_, err = w.WriteString(smallRunbook)
	noError(t, err)
	noError(t, w.Close())
	wantLastLine(t, fmt.Sprint("run F1 /dev/fd/", r.Fd()), 0, "holds: 2 of 2 scenarios passed")
}
