package clock

import (
	"fmt"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/setting"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/sim/choice"
)

// This file chooses when each cluster's retention check and metadata sync first fire. A broker starts both timers at its boot, so on
// a real cluster they can have any phase relative to an operator's steps.
//
// The default schedule has both timers at the multiples of their periods. Half of the other answers divide the period evenly. The rest
// aim at a step, because a window of a few seconds would otherwise be rare: a retention check comes shortly after the step, and a sync
// has just been missed.

// Timer is a periodic timer. It is the second half of the subject of choice.TimerPhase.
type Timer uint8

// The timers.
const (
	RetentionCheck Timer = iota
	MetadataSync
	timers
)

// String returns the name of the timer in a sentence.
func (t Timer) String() string { return [timers]string{"retention check", "metadata sync"}[t] }

// aim is the time from a step to the timer, for an answer that aims at the step.
func (t Timer) aim() id.Duration { return [timers]id.Duration{10 * id.Second, -id.Second}[t] }

func (t Timer) period(s *setting.Settings) id.Duration {
	return [timers]id.Duration{s.RetentionCheck, s.MetadataRefresh}[t]
}

// Shift is the phase of one timer on one cluster.
type Shift struct {
	Cluster id.Cluster
	Timer   Timer
	Period  id.Duration
	Offset  id.Duration // the timer fires this long after each multiple of the period; above 0, and below the period
}

// Key returns the question that chose the shift.
func (s Shift) Key() choice.Key {
	return choice.Key{Label: choice.TimerPhase, Subject: choice.Pair(uint8(s.Cluster), uint8(s.Timer))}
}

// Describe returns a noun phrase such as "the metadata sync on B at 44s and then every 1m".
func (s Shift) Describe(names *id.Names) string {
	return fmt.Sprintf("the %v on %s at %v and then every %v", s.Timer, names.Cluster(s.Cluster), s.Offset, s.Period)
}

// evenAnswers is the number of answers that divide a period evenly. As many aim at a step.
const evenAnswers = 60

// ChoosePhases asks for the phase of each timer on each cluster, and returns those that are not the default.
func ChoosePhases(l *layout.Layout, choices *choice.Source, odds uint16) (shifts []Shift) {
	var steps []id.Duration
	for c := range id.Cluster(len(l.Scenario.Clusters)) {
		for timer := range timers {
			s := Shift{Cluster: c, Timer: timer, Period: timer.period(l.Settings)}
			if s.Period == 0 {
				continue
			}
			if answer := choices.Ask(s.Key(), 2*evenAnswers, odds); answer < evenAnswers {
				s.Offset = s.Period * id.Duration(answer) / evenAnswers
			} else {
				if steps == nil {
					steps = nominalTimes(l.Scenario)
				}
				target := steps[int(answer)%len(steps)] + timer.aim()
				s.Offset = (target%s.Period + s.Period) % s.Period
			}
			if s.Offset > 0 {
				shifts = append(shifts, s)
			}
		}
	}
	return shifts
}

// nominalTimes returns 0, and the distinct times at which the steps other than waits would begin if only waits took time.
func nominalTimes(s *format.Scenario) []id.Duration {
	times, now := []id.Duration{0}, id.Duration(0)
	for _, due := range s.Unroll()[1:] {
		switch when := due.Step.When; when.Kind {
		case format.At:
			now = max(now, when.Time)
		case format.After:
			now += when.Time
		}
		if wait, ok := due.Step.Do.(*format.Wait); ok {
			now += wait.For
		} else {
			times = append(times, now)
		}
	}
	return slices.Compact(times)
}
