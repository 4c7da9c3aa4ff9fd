package format

import _ "mirrorsim/cmd/dev/testenv"
