package protocol

// Discovery is D65: whether an include pattern may turn an existing local topic into a mirror topic.
type Discovery uint8

// The options of D65.
const (
	DiscoverAny       Discovery = iota // every matching topic that is in no mirror
	DiscoverOriginals                  // except a local topic that the source mirrors, or would discover, itself
)

func (Discovery) decision() Decision {
	return decide("D65", "discovery", "an include pattern matches a topic that already exists on this cluster",
		"section 9",
		option("any", "the topic is started unless it already belongs to a mirror"),
		option("skip-copies", "it is also skipped if the source mirrors it or has a pattern for it: not in the KIP"))
}

// DiscoverySkipsCopies is D65 (discovery; section 9 of the design): true for skip-copies.
func (c *Config) DiscoverySkipsCopies() bool { return c.Discovery == DiscoverOriginals }

// ConfigSync is D66: when a mirror copies the topic configs of its source.
type ConfigSync uint8

// The options of D66.
const (
	ConfigsPeriodic ConfigSync = iota // in the periodic sync only
	ConfigsFirst                      // also during log alignment, before any record is mirrored
)

func (ConfigSync) decision() Decision {
	return decide("D66", "config-sync", "when topic configs are copied from the source",
		"section 9",
		option("periodic", "once per metadata refresh interval"),
		option("before-mirroring", "also with the LME lookup; log alignment waits for them: not in the KIP"))
}

// SyncsConfigsFirst is D66 (config-sync; section 9 of the design): true for before-mirroring.
func (c *Config) SyncsConfigsFirst() bool { return c.ConfigSync == ConfigsFirst }
