package audit

import _ "mirrorsim/cmd/testdefaults"
