package choice

import _ "mirrorsim/cmd/testdefaults"
