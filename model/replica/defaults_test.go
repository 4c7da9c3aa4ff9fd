package replica_test

import _ "mirrorsim/cmd/testdefaults"
