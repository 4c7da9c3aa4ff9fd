package ledger

import _ "mirrorsim/cmd/dev/testenv"
