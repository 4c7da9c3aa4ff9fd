package repro

import _ "mirrorsim/cmd/testdefaults"
