package format

import _ "mirrorsim/cmd/testdefaults"
