package metadata_test

import _ "mirrorsim/cmd/dev/testenv"
