package metadata_test

import _ "mirrorsim/cmd/testdefaults"
