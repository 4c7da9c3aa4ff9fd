package protocol

// Config is one choice for every decision point of section 12 of the design. It is comparable: two designs are equal if
// and only if their Configs are. The zero Config is no design, as its stop has no steps: begin with Revision.
//
// Only the method that belongs to a decision reads its field; a field without a method belongs to a feature that
// nothing consults yet.
type Config struct {
	Marker           Marker           // D1
	EpochSource      EpochSource      // D2
	StopOrder        Order            // D3
	StopTransactions OpenTransactions // D4
	MarkerRerun      MarkerRerun      // D5
	MarkerWrite      MarkerWrite      // D6
	StopBump         StopBump         // D7
	BatchEpoch       BatchEpoch       // D8
	ProducerIDs      ProducerIDs      // D9
	FetchBound       FetchBound       // D10
	Divergence       Divergence       // D11
	AlignmentWait    AlignmentWait    // D12
	LookupFailure    LookupFailure    // D13
	LookupAbove      LookupAbove      // D14
	EpochFloor       EpochFloor       // D15
	CoordinatorFence CoordinatorFence // D16
	PersistOrder     PersistOrder     // D17
	StopFrom         StopFrom         // D18
	OffsetClamp      OffsetClamp      // D19
	ReverseCheck     ReverseCheck     // D20
	ResetScope       ResetScope       // D21
	LookupMirrors    LookupOver       // D22
	AbortFailure     AbortFailure     // D23
	SourceDeleted    SourceDeleted    // D24
	EarlyPause       EarlyPause       // D25
	UnknownState     UnknownState     // D26
	StoppedWhen      StoppedWhen      // D27
	BumpDone         BumpDone         // D28
	CoordinatorAck   CoordinatorAck   // D29
	Followed         Followed         // D30
	OffsetReclamp    OffsetReclamp    // D31
	OffsetAfterStop  OffsetAfterStop  // D32
	FetchAbove       FetchAbove       // D33
	ISRJoin          ISRJoin          // D34
	FirstBatch       UnknownProducer  // D35
	FailureState     FailureState     // D36
	StartTopic       StartTopic       // D37
	IllegalEdge      IllegalEdge      // D38
	PositionFence    PositionFence    // D39
	PositionEnd      PositionEnd      // D40
	AbsentReplica    AbsentReplica    // D41
	LoadingAnswer    LoadingAnswer    // D42
	LagSign          LagSign          // D43
	OffsetFloor      OffsetFloor      // D44
	BumpCompare      BumpCompare      // D45
	UnknownStop      UnknownStop      // D46
	RepeatRequest    RepeatRequest    // D47
	StateCheck       StateCheck       // D48
	LookupMissing    LookupMissing    // D49
	LSOMoment        LSOMoment        // D50
	PatternStop      PatternStop      // D51
	LeaderCut        LeaderCut        // D52
	ResetRerun       ResetRerun       // D53
	CoordinatorRead  CoordinatorRead  // D54
	FollowerRestart  FollowerRestart  // D55
	RecreatedTopic   RecreatedTopic   // D56
	SourceError      SourceError      // D57
	AlignmentMinISR  AlignmentMinISR  // D58
	FailedStop       FailedStop       // D59
	CoordinatorMove  CoordinatorMove  // D60
	BelowSourceStart BelowSourceStart // D61
	SourceLacks      SourceLacks      // D62
	SyncRecheck      SyncRecheck      // D63
	RetryLimit       RetryLimit       // D64
	Discovery        Discovery        // D65
	ConfigSync       ConfigSync       // D66
	AppendWait       AppendWait       // D67
	UnusedEpoch      UnusedEpoch      // D68
	StoppedSync      StoppedSync      // D69
	DeletionAck      DeletionAck      // D70
	CancelledStart   CancelledStart   // D71
	SourceEpoch      SourceEpoch      // D72
	ACLSync          ACLSync          // D73
	ELRUpkeep        ELRUpkeep        // D74
	DeposedFetcher   DeposedFetcher   // D75

	AlignmentTruncation AlignmentTruncation // D76
	FailoverCompaction  FailoverCompaction  // D77
	TieredCheck         TieredCheck         // D78
	MirrorRetention     MirrorRetention     // D79
	AbortIndex          AbortIndex          // D80
	OrphanedTransaction OrphanedTransaction // D81
	ISRRefusal          ISRRefusal          // D82
	SourceLeader        SourceLeader        // D83
	GroupListing        GroupListing        // D84

	Naming       Naming // no decision: what the revision calls things
	LogAlignment bool   // no decision: PREPARING is called LOG_ALIGNMENT

	Rules  *Rules  `json:"-"` // overrides in Go; nil in every revision
	Leader *Leader `json:"-"` // nil for the built-in leader
}

// Set chooses the option token for the decision key, which is an id such as "D7" (in either case) or a name such as
// "stop-bump". The token of stop-order is a list of all five steps, separated by commas. The error is an *UnknownError,
// and leaves c as it was (section 12 of the design).
func (c *Config) Set(key, token string) error {
	f, i, err := c.field(key)
	if err != nil {
		return err
	}
	if f.set(decisions[i].Options, token) {
		return nil
	}
	d := decisions[i]
	return &UnknownError{Kind: "option", Of: d.Name, Word: token, Want: d.Tokens(), All: d.All}
}

// Get is the token of the option that is chosen for the decision key, an id or a name. It is "" where there is no such
// decision, and where the field holds no option at all, as the stop order of the zero Config.
func (c *Config) Get(key string) string {
	f, i, err := c.field(key)
	if err != nil {
		return ""
	}
	return f.token(decisions[i].Options)
}

// field returns the field of the decision with that id or name, and its index in decisions.
func (c *Config) field(key string) (field, int, error) {
	if i, ok := indexOf[key]; ok {
		var onStack [128]field // every run reads every decision
		return c.appendFields(onStack[:0])[i], i, nil
	}
	var names []string
	for _, d := range decisions {
		names = append(names, d.Name)
	}
	return nil, 0, &UnknownError{Kind: "decision", Word: key, Want: names}
}
