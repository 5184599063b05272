# A sweep in eight pods, and a job that merges the results and judges them. Set the image, which must have
# `conclave`, and the claim of a volume that all pods can write and that has the scenario mine.yaml. Then:
#     kubectl apply -f kubernetes.yaml
#     kubectl wait --for=condition=complete --timeout=24h job/conclave-sweep
#     kubectl patch job/conclave-merge -p '{"spec": {"suspend": false}}'
# No shard fails for an objective or an expectation. The job conclave-merge has the status of `compare`.
# To repeat the sweep, delete both jobs first. The earlier all.db stays on the volume, with a suffix.
apiVersion: batch/v1
kind: Job
metadata: {name: conclave-sweep}
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  template:
    spec:
      restartPolicy: Never
      volumes: [{name: runs, persistentVolumeClaim: {claimName: conclave-runs}}]
      containers:
        - name: sweep
          image: your-image
          workingDir: /runs
          volumeMounts: [{name: runs, mountPath: /runs}]
          env: [{name: JOB_COMPLETION_COUNT, value: "8"}] # the number of completions
          command: [sh, -ec]
          args:
            - |
              # Status 1 means that an expectation failed, which the merged database shows, too.
              db=all.shard$JOB_COMPLETION_INDEX.db
              conclave sweep mine.yaml --seeds 1..100000 --db "$db" --replace --resume || [ $? = 1 ]
---
apiVersion: batch/v1
kind: Job
metadata: {name: conclave-merge}
spec:
  suspend: true
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      volumes: [{name: runs, persistentVolumeClaim: {claimName: conclave-runs}}]
      containers:
        - name: merge
          image: your-image
          workingDir: /runs
          volumeMounts: [{name: runs, mountPath: /runs}]
          command: [sh, -ec]
          args:
            - |
              [ ! -e all.db ] || mv all.db "$(mktemp all.db.XXXXXX)"
              conclave merge --quiet all.db all.shard*.db
              conclave compare all.db
