package main

import _ "mirrorsim/cmd/dev/testenv"
