package plog_test

import _ "mirrorsim/cmd/dev/testenv"
