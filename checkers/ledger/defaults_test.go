package ledger

import _ "mirrorsim/cmd/testdefaults"
