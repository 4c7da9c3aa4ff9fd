package kafkalog

import _ "mirrorsim/cmd/testdefaults"
