package choice

import _ "mirrorsim/cmd/dev/testenv"
