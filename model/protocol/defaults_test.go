package protocol_test

import _ "mirrorsim/cmd/dev/testenv"
