package client

import _ "mirrorsim/cmd/testdefaults"
