package sim

import _ "mirrorsim/cmd/dev/testenv"
