package repro

import _ "mirrorsim/cmd/dev/testenv"
