package client

import _ "mirrorsim/cmd/dev/testenv"
