package rules

import _ "mirrorsim/cmd/dev/testenv"
