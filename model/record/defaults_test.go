package record

import _ "mirrorsim/cmd/dev/testenv"
