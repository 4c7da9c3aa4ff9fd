package controller_test

import _ "mirrorsim/cmd/testdefaults"
