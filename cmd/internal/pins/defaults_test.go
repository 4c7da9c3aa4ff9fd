package pins

import _ "mirrorsim/cmd/testdefaults"
