package verdict

import _ "mirrorsim/cmd/dev/testenv"
