package protocol

// ISRRefusal is D82: whether a late copy of an AlterPartition request can still take effect after INELIGIBLE_REPLICA.
type ISRRefusal uint8

// The options of D82.
const (
	RefusalKeepsEpoch ISRRefusal = iota // kafka
	RefusalFences                       // new-epoch
)

func (ISRRefusal) decision() Decision {
	return decide("D82", "isr-refusal", "What does the controller store when it refuses an ISR change with INELIGIBLE_REPLICA?",
		"docs/protocol.md, section 4",
		option("kafka", "Nothing. It can accept a late copy of the request, although the leader has given the change up."),
		option("new-epoch", "A new partition epoch, so that a late copy gets INVALID_UPDATE_VERSION. It also refuses to add a broker "+
			"whose next incarnation has asked to register, because that one may have lost its disk."))
}

// FencesRefusedISR reports whether INELIGIBLE_REPLICA raises the partition epoch, and applies to a broker that waits to register
// again (D82).
func (c *Config) FencesRefusedISR() bool { return c.ISRRefusal == RefusalFences }
