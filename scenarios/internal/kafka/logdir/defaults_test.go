package logdir

import _ "mirrorsim/cmd/testdefaults"
