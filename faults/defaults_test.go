package faults

import _ "mirrorsim/cmd/dev/testenv"
