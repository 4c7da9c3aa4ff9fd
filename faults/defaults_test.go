package faults

import _ "mirrorsim/cmd/testdefaults"
