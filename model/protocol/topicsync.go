package protocol

// Discovery is D65: whether an include pattern may turn an existing local topic into a mirror topic.
type Discovery uint8

// The options of D65.
const (
	DiscoverAny       Discovery = iota // every matching topic that is in no mirror
	DiscoverOriginals                  // except a local topic that the source has in a mirror, even a stopped one, or would discover
)

func (Discovery) decision() Decision {
	return decide("D65", "discovery", "Can an include pattern start mirroring into an existing local topic?",
		"docs/protocol.md, section 9",
		option("any", "Yes, unless the topic already belongs to a mirror."),
		option("skip-copies", "As any, but not if the source has that topic in a mirror, even a paused or stopped one, or has a "+
			"pattern for it. A mirror that was deleted does not count."))
}

// DiscoverySkipsCopies is D65 (discovery; section 9 of the design): true for skip-copies.
func (c *Config) DiscoverySkipsCopies() bool { return c.Discovery == DiscoverOriginals }

// ConfigSync is D66: when a mirror copies the topic configs of its source.
type ConfigSync uint8

// The options of D66.
const (
	ConfigsPeriodic     ConfigSync = iota // in the periodic sync only
	ConfigsFirst                          // also during log alignment, before any record is mirrored
	ConfigsEvenIfPaused                   // as ConfigsFirst, even if the topic was paused before its alignment
)

func (ConfigSync) decision() Decision {
	return decide("D66", "config-sync", "When are topic configs copied from the source?",
		"add-remove text, Add 11; docs/protocol.md, section 9",
		option("periodic", "Once per metadata refresh interval."),
		option("before-mirroring", "Once per metadata refresh interval, and with the LME lookup, or by DescribeConfigs from an "+
			"unmodified source. Alignment waits for them, and copies none from a stale source broker."),
		option("even-if-paused", "As before-mirroring, even if a pause was accepted before the alignment ended. A copied compaction "+
			"lag deletes a local one that conflicts with it. If the mirror excludes the local one, the source's is skipped."))
}

// SyncsConfigsFirst is D66 (config-sync; section 9 of the design): true unless it is periodic.
func (c *Config) SyncsConfigsFirst() bool { return c.configOption() != ConfigsPeriodic }

// AlignsPausedConfigs reports whether log alignment copies the configs of a paused topic too (D66).
func (c *Config) AlignsPausedConfigs() bool { return c.configOption() == ConfigsEvenIfPaused }

// ResolvesLagConflicts reports whether the sync goes on when a compaction lag of the source conflicts with a local one (D66).
func (c *Config) ResolvesLagConflicts() bool { return c.configOption() == ConfigsEvenIfPaused }

func (c *Config) configOption() ConfigSync { return c.ConfigSync }

// StoppedSync is D69: whether the metadata sync continues after a failover.
type StoppedSync uint8

// The options of D69.
const (
	StoppedSkipped StoppedSync = iota // skip
	StoppedSynced                     // continue
)

func (StoppedSync) decision() Decision {
	return decide("D69", "stopped-sync", "Does the metadata sync continue for a stopped topic?",
		"docs/protocol.md, section 9",
		option("skip", "No. A promoted topic is independent of its old source, and does not fail if that deletes the topic."),
		option("continue", "Yes, until the mirror is deleted. Configs and partitions are copied, and source-deleted=fail applies."))
}

// SyncsStopped reports whether the metadata sync covers stopped topics (D69).
func (c *Config) SyncsStopped() bool { return c.StoppedSync == StoppedSynced }

// ACLSync is D73: which local ACLs the metadata sync changes, and when.
type ACLSync uint8

// The options of D73.
const (
	ACLsIncluded ACLSync = iota // included
	ACLsReplaced                // replace-all
)

func (ACLSync) decision() Decision {
	return decide("D73", "acl-sync", "Which local ACLs does the metadata sync change?",
		"docs/protocol.md, section 9",
		option("included", "The included ones, while the mirror copies a topic. Those of a paused or stopped topic are skipped."),
		option("replace-all", "All, until the mirror is deleted. Every ACL that is not an included ACL of the source is removed."))
}

// ReplacesACLs reports whether the metadata sync replaces all local ACLs, whatever the state of the mirror's topics (D73).
func (c *Config) ReplacesACLs() bool { return c.ACLSync == ACLsReplaced }
