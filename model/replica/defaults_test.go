package replica_test

import _ "mirrorsim/cmd/dev/testenv"
