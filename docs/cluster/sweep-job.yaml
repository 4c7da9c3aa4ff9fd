# Runs one shard of a sweep per pod of an Indexed Job. It needs a ReadWriteMany claim named "mirrorsim" that holds a Linux
# mirrorsim binary. A replaced pod resumes its shard. When the Job is complete, run this in the volume:
#
#   ./mirrorsim merge shard-*.json
apiVersion: batch/v1
kind: Job
metadata:
  name: mirrorsim-sweep
spec:
  completionMode: Indexed
  completions: 16 # must equal SHARDS
  parallelism: 16
  backoffLimit: 32
  podFailurePolicy:
    rules:
      - action: Ignore # an eviction or preemption does not count against backoffLimit
        onPodConditions: [{type: DisruptionTarget, status: "True"}]
      - action: FailJob # bad input and internal errors would only repeat
        onExitCodes: {operator: In, values: [2, 3]}
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: sweep
          image: debian:stable-slim
          workingDir: /sweep
          env:
            - {name: SHARDS, value: "16"}
          command:
            - sh
            - -c
            - |
              shard=shard-$JOB_COMPLETION_INDEX
              trap 'kill $!' TERM INT # the sweep saves its progress and exits
              ./mirrorsim sweep --count 100000 --faults swarm --protocol hardened --jobs 1 \
                --shard "$JOB_COMPLETION_INDEX/$SHARDS" --resume "$shard.jsonl" --json >"$shard.json" &
              while wait $!; status=$?; kill -0 $! 2>/dev/null; do :; done # a trap interrupts wait
              # 1 (violated) and 4 (inconclusive) are results, which mirrorsim merge reports.
              case $status in 0 | 1 | 4) ;; *) cat "$shard.json" >&2; exit "$status" ;; esac
              # An unfinished shard fails the pod, so that another resumes it.
              grep -o '"stopped_early":[a-z]*' "$shard.json" | head -n 1 | grep -q false
          resources:
            requests: {cpu: "1", memory: 512Mi}
            limits: {memory: 512Mi}
          volumeMounts:
            - {name: sweep, mountPath: /sweep}
      volumes:
        - name: sweep
          persistentVolumeClaim: {claimName: mirrorsim}
