package main

import _ "mirrorsim/cmd/testdefaults"
