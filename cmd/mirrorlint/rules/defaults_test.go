package rules

import _ "mirrorsim/cmd/testdefaults"
