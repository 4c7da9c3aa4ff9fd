package kip1279

import _ "mirrorsim/cmd/dev/testenv"
