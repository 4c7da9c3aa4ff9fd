#!/bin/sh
# Runs one shard of a sweep per array task. Submit it from a directory that all nodes share, with mirrorsim on the PATH.
# Arguments are passed to mirrorsim sweep:
#
#   sbatch --wait --array=0-15 sweep.sbatch --count 100000 --faults swarm --protocol hardened
#   mirrorsim merge shard-*.json
#
# The array must run from 0 to N-1. If a task is killed or times out, submit the same command again: every shard resumes.

#SBATCH --job-name=mirrorsim
#SBATCH --array=0-15
#SBATCH --cpus-per-task=1
#SBATCH --mem-per-cpu=512M
#SBATCH --time=01:00:00
#SBATCH --requeue
#SBATCH --output=shard-%a.log

set -u
shard=shard-$SLURM_ARRAY_TASK_ID
trap 'kill $!' TERM INT # the sweep saves its progress and exits
mirrorsim sweep "$@" --shard "$SLURM_ARRAY_TASK_ID/$SLURM_ARRAY_TASK_COUNT" --jobs "$SLURM_CPUS_PER_TASK" \
	--resume "$shard.jsonl" --json >"$shard.json" &
while wait $!; status=$?; kill -0 $! 2>/dev/null; do :; done # a trap interrupts wait

# Statuses 1 (violated) and 4 (inconclusive) are results, which mirrorsim merge reports. They do not fail the task.
case $status in 0 | 1 | 4) ;; *) cat "$shard.json" >&2; exit "$status" ;; esac
# An unfinished shard does.
grep -o '"stopped_early":[a-z]*' "$shard.json" | head -n 1 | grep -q false
