package linearize

import _ "mirrorsim/cmd/testdefaults"
