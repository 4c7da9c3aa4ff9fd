package linearize

import _ "mirrorsim/cmd/dev/testenv"
