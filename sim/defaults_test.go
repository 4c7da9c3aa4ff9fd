package sim

import _ "mirrorsim/cmd/testdefaults"
