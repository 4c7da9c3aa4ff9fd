package result_test

import _ "mirrorsim/cmd/dev/testenv"
