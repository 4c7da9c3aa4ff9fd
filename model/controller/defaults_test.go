package controller_test

import _ "mirrorsim/cmd/dev/testenv"
