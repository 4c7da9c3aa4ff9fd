package audit

import _ "mirrorsim/cmd/dev/testenv"
