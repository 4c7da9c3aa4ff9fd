package coordinator_test

import _ "mirrorsim/cmd/dev/testenv"
