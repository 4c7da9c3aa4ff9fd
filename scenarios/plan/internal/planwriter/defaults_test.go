package planwriter_test

import _ "mirrorsim/cmd/dev/testenv"
