package logdir

import _ "mirrorsim/cmd/dev/testenv"
