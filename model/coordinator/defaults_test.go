package coordinator_test

import _ "mirrorsim/cmd/testdefaults"
