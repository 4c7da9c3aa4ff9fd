package record

import _ "mirrorsim/cmd/testdefaults"
