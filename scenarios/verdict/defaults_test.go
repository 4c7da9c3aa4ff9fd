package verdict

import _ "mirrorsim/cmd/testdefaults"
