package plan

import "mirrorsim/checkers/property"

// PlanReport is what a plan comes to, as JSON, schema mirrorsim.plan/1. Fields may be added within a version, none removed.
type PlanReport struct {
	Schema       string            `json:"schema"`               // mirrorsim.plan/1
	Version      string            `json:"version"`              // of the program
	Plan         string            `json:"plan"`                 // its name
	File         string            `json:"file"`                 // that it stands in
	Verdict      string            `json:"verdict"`              // go, no-go or unknown, for the steps as written
	Revision     string            `json:"revision"`             // of the design
	Set          map[string]string `json:"set"`                  // decisions over the revision, by name: the token of the option
	Faults       string            `json:"faults"`               // the level of faults
	SeedStart    uint64            `json:"seed_start"`           // the first seed
	Count        int               `json:"count"`                // of schedules, as asked for
	Runs         int               `json:"runs"`                 // schedules that were run for every partition at that level
	AsWritten    int               `json:"as_written"`           // schedules without faults, on which the verdict and the answers rest
	StoppedEarly bool              `json:"stopped_early"`        // it was interrupted
	Unmade       int               `json:"unmade"`               // always 0: every run boots from the file's state
	UnmadeWhy    string            `json:"unmade_why,omitempty"` // always empty
	Factor       int64             `json:"factor"`               // always 1: offsets are not scaled
	Partitions   int               `json:"partitions"`           // in the plan
	Simulated    int               `json:"simulated"`            // classes of equivalent partitions, each simulated once per schedule
	Warnings     []string          `json:"warnings"`             // FAILED partitions, gaps and other conditions that need attention
	Notes        []string          `json:"notes"`                // what was taken to be so, and what differs from the file, in words
	Answers      []Answer          `json:"answers"`              // to the questions that were asked, in order
	Findings     []string          `json:"findings"`             // refused writes and stalled consumers, whichever questions were asked
	Violations   []Violation       `json:"violations"`           // properties that were violated
	Risks        []Risk            `json:"risks"`                // other harm that needs an injected fault
	Exit         int               `json:"exit"`                 // the exit status

	Assumptions []Assumption `json:"assumptions"` // on which the answers rest; Notes has their statements too
	// Verdicts has the verdict of each revision that was tried, if the plan names none and Default gives a GO.
	Verdicts map[string]string `json:"verdicts,omitempty"`
}

// Assumption is something that the answers take to be true, although the file does not show it.
type Assumption struct {
	Name           string       `json:"name"`           // such as throughput, metadata-refresh or group-commit
	Statement      string       `json:"statement"`      // what is assumed
	Override       string       `json:"override"`       // the keys of the file that take its place
	Contradictions []Unanswered `json:"contradictions"` // readings that contradict it; any of them prevents a GO
}

// The verdicts.
const (
	Go      = "go"      // every question is answered, and nothing was found
	NoGo    = "no-go"   // something is certain or possible, or a property is violated
	Unknown = "unknown" // nothing was found, but a question is open
)

// The words of answers.
const (
	Certain       = "certain"        // in every run, over the whole range of every unknown
	Possible      = "possible"       // in some runs, or in part of a range
	Never         = "never"          // in no run, over the whole range of every unknown
	NotAnswered   = "not-answered"   // nothing was found, but some or all of the question is open
	NotApplicable = "not-applicable" // no step does what the question is about
)

// Answer is the answer to one question: the worst of its items. Of Q5 an item is what is not finished.
type Answer struct {
	Question   string       `json:"question"`         // Q1 to Q5
	Text       string       `json:"text"`             // the question in words
	Answer     string       `json:"answer"`           // certain, possible, never, not-answered or not-applicable
	Sentence   string       `json:"sentence"`         // the answer in words
	Bound      *float64     `json:"bound,omitempty"`  // of never: with 95 % confidence it happens in at most this share of schedules
	Totals     []Total      `json:"totals,omitempty"` // over all items
	Items      []Item       `json:"items"`            // what was counted, worst first
	Unanswered []Unanswered `json:"unanswered"`       // what part of it is not answered

	nobody bool // the plan says that it has none of the clients that the question is about
}

// Total is the range of one kind of count over all partitions. It is rounded after adding up, unlike the items.
type Total struct {
	What  string `json:"what"`  // as in Item
	Least int64  `json:"least"` // records
	Most  int64  `json:"most"`  // likewise
	About bool   `json:"about"` // the count is an estimate
}

// Item is what was counted of one thing. Offsets and records are the operator's.
type Item struct {
	Subject   string `json:"subject"`             // what it is about, in words
	Topic     string `json:"topic,omitempty"`     // of the partition
	Partition *int   `json:"partition,omitempty"` // its number
	Cluster   string `json:"cluster,omitempty"`   // of whose log or mirror it is, or where a group went
	Group     string `json:"group,omitempty"`     // of Q3
	Producer  string `json:"producer,omitempty"`  // of Q4
	Step      int    `json:"step,omitempty"`      // of Q5, from 1: a step that was refused, timed out or did not complete
	What      string `json:"what"`                // lost, discarded, skipped, read-again, written, unfinished, refused, stalled

	Answer  string   `json:"answer"`            // certain, possible, never, or not-answered if only an unknown throughput allows it
	Runs    int      `json:"runs"`              // in how many there was something to count
	Of      int      `json:"of"`                // how many got so far
	Least   int64    `json:"least"`             // records: the low end of the range
	Most    int64    `json:"most"`              // the high end
	About   bool     `json:"about"`             // the count is an estimate
	OrMore  bool     `json:"or_more,omitempty"` // aborted transactions of unknown size come on top
	Worst   *Worst   `json:"worst,omitempty"`   // the run with the most
	Depends []string `json:"depends,omitempty"` // the facts that would narrow the range

	SourceEnd   *int64     `json:"source_end,omitempty"`   // of Q1: the log end of the source by the file
	MirroredEnd *int64     `json:"mirrored_end,omitempty"` // to where it is mirrored
	Beyond      *int64     `json:"beyond,omitempty"`       // records between the two
	AgeUs       *int64     `json:"age_us,omitempty"`       // how old that knowledge is, in microseconds
	Cut         *CutPoint  `json:"cut,omitempty"`          // of Q2: where the log was cut
	CopiedAgain int64      `json:"copied_again,omitempty"` // the most records that were cut and copied again
	Unexplained int64      `json:"unexplained,omitempty"`  // records of the worst that no failover accounts for
	Before      *int64     `json:"before,omitempty"`       // of Q3: the group's offset on the old cluster, in the worst run
	BeforePast  bool       `json:"before_past,omitempty"`  // that is beyond the log end in the file
	Resume      *int64     `json:"resume,omitempty"`       // where it goes on on the new one
	Why         string     `json:"why,omitempty"`          // of Q1 and Q2 what else is among the records, of Q3 how the two stand to each other, of Q5 what is waited for
	State       string     `json:"state,omitempty"`        // of Q5: the first state that is not finished
	Ends        []EndState `json:"ends,omitempty"`         // every state that it ended in
	Sentence    string     `json:"sentence"`               // all of it in words
}

// Worst is the run with the most records, the first of them.
type Worst struct {
	Seed         uint64  `json:"seed"`              // of its schedule
	Records      int64   `json:"records"`           // how many
	Acknowledged int64   `json:"acknowledged"`      // of these, of Q1 and Q2
	Offsets      []Range `json:"offsets,omitempty"` // of those that the file knows; others were written during the steps
	Command      string  `json:"command"`           // that repeats its simulation
}

// Range is offsets, both ends included.
type Range struct {
	First int64 `json:"first"` // the lowest
	Last  int64 `json:"last"`  // the highest
}

// CutPoint is where a log was cut, over all runs in which it was.
type CutPoint struct {
	Least int64 `json:"least"` // the lowest offset
	Most  int64 `json:"most"`  // the highest
	About bool  `json:"about"` // the offsets are estimates
	Runs  int   `json:"runs"`  // in which it was cut
	Anew  int   `json:"anew"`  // in so many the log was copied again from its start
}

// EndState is a state with the number of runs that ended in it.
type EndState struct {
	State    string `json:"state"`    // of the mirrored partition
	Finished bool   `json:"finished"` // it is the one that is wanted, and nothing is pending
	Runs     int    `json:"runs"`     // how many
}

// Unanswered is a part of a question that is not answered.
type Unanswered struct {
	Subject string `json:"subject,omitempty"` // a partition or a group; without one it is the whole question
	Why     string `json:"why"`               // what is missing
}

// Violation is a property of the design that fell in some runs.
type Violation struct {
	Property string        `json:"property"` // by its name
	Runs     int           `json:"runs"`     // in how many
	Sentence string        `json:"sentence"` // what contradicts it, by the names of the file
	Harm     property.Harm `json:"harm"`     // what it does to users
	Seed     uint64        `json:"seed"`     // of the first
	Command  string        `json:"command"`  // that repeats it

	NeedsFault bool `json:"needs_fault,omitempty"` // it was seen only with injected faults
}

// Risk is harm that was seen only with injected faults.
type Risk struct {
	Question string `json:"question"` // that it bears on
	Runs     int    `json:"runs"`     // in how many
	Sentence string `json:"sentence"` // what happens
	Seed     uint64 `json:"seed"`     // of the first
	Command  string `json:"command"`  // that repeats it
}

// judge sets the verdict and the exit status for the steps as written.
func (r *PlanReport) judge() {
	found, open := len(r.Findings)+len(r.Violations) > 0, r.StoppedEarly
	for i := range r.Answers {
		found, open = found || r.Answers[i].found(), open || len(r.Answers[i].Unanswered) > 0
	}
	switch {
	case found:
		r.Verdict, r.Exit = NoGo, 1
	case open:
		r.Verdict, r.Exit = Unknown, 4
	default:
		r.Verdict, r.Exit = Go, 0
	}
}

func (a *Answer) found() bool { return a.Answer == Certain || a.Answer == Possible }
