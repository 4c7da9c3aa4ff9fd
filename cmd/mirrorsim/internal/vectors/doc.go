// Package vectors writes the test vectors of package kip1279. docs/rules.md describes their format.
//
// The results in named.jsonl are worked out from the KIP's steps, and a test checks the package against them. All other results
// are computed by the package.
//
// # Rules
//
// Each rule is listed with its function in package kip1279, its input keys and its result.
//
//   - format-mirror-name: MirrorName.Format. Input: mirror, desired. Result: a string.
//   - parse-mirror-name: MirrorName.Parse. Input: value. Result: {mirror, desired}.
//   - valid-mirror-name: MirrorName.Valid. Input: value. Result: a boolean.
//   - exclude-patterns: ExcludePatterns. Input: include, exclude, patterns. Result: {include, exclude}.
//   - precheck: Precheck. Input: request, topic. Result: a boolean.
//   - validate: Validate, without the precheck. Input: request, topic. Result: {error, desired}; an error leaves desired as it was.
//   - legal: Legal. Input: from, to. Result: a boolean.
//   - next-state: Next. Input: desired, state, failure. Result: a state.
//   - writable: Writable. Input: desired, state. Result: a boolean.
//   - state-partition: StatePartition. Input: mirror, topicId, partition, statePartitions. Result: a number.
//   - stop-steps: StopRules.Steps. Input: none. Result: a list of steps.
//   - markers: Markers. Input: step, logEndOffset, leaderEpoch, open. Result: a list of batches.
//   - lme: StopRules.LME. Input: the fields of struct Stop. Result: an LME, or null if none is written.
//   - replaces-lme: StopRules.ReplacesLME. Input: those of lme. Result: a boolean: a flag for the coordinator, on a write that is sent
//     either way.
//   - bump: StopRules.Bump. Input: those of lme. Result: the minimum, or null if not needed.
//   - admits-epoch: AdmitsEpoch. Input: those of bump-ahead. Result: a boolean.
//   - bump-ahead: BumpAhead. Input: batchEpoch, sourceLeaderEpoch, leaderEpoch. Result: the minimum, or null if not needed.
//   - end-offset-for: EndOffsetFor. Input: log, epoch. Result: an EpochEnd, or null.
//   - truncate: Revision.Truncate. Input: log, lme. Result: an offset.
//   - answer-fetch: FetchRules.Answer. Input: log, request. Result: a FetchResponse.
//   - on-fetch: OnFetch. Input: log, response, unclean. Result: an Action.
//   - discards: FetchRules.Discards. Input: log, sourceLogStartOffset. Result: a boolean.
//   - apply-batches: Apply of each batch to an empty state. Input: batches. Result: {producerIds, open, ended, lastStableOffset}.
//     producerIds ascends, ended joins the results in order, and the high watermark is the last batch's lastOffset + 1, or 0.
//   - check-batch: Check of batch, after applying batches. Input: batches, batch. Result: {error, duplicateOf}.
package vectors
