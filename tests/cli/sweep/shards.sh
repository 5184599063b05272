#!/usr/bin/env bash
# shards.sh CONCLAVE: parts of a sweep in job systems, and what merge says if parts are missing.
source "$(dirname "$0")/../../library"
jobs=$root/analysis/jobs
export CONCLAVE_SCENARIOS=$root/scenarios
cd "$work"
sweep=(sweep quickstart --seeds 1..20 --vary "raft.pre_vote=false,true" --quiet)
seeds_of() { sqlite3 "$1" "SELECT group_concat(id, ' ') FROM run"; }

# Slurm arrays can begin anywhere and have a step.
for i in 0 1 2 3; do "$conclave" "${sweep[@]}" --shard $i/4 --db $i.db >out 2>err; done
SLURM_ARRAY_TASK_ID=30 SLURM_ARRAY_TASK_COUNT=4 SLURM_ARRAY_TASK_MIN=10 SLURM_ARRAY_TASK_STEP=10 \
    "$conclave" "${sweep[@]}" --db step.db >out 2>err || fail "a Slurm array with a step failed"
[ "$(seeds_of step.db)" = "$(seeds_of 2.db)" ] || fail "a task of a Slurm array with a step has the wrong runs"
SLURM_ARRAY_TASK_ID=9 SLURM_ARRAY_TASK_COUNT=3 SLURM_ARRAY_TASK_MIN=1 SLURM_ARRAY_TASK_STEP=1 \
    "$conclave" "${sweep[@]}" --db list.db >out 2>err && fail "guessed the part of a task"
inside err says '--shard I/N'

# Kubernetes gives the index of a pod, but not the number of pods.
JOB_COMPLETION_INDEX=1 "$conclave" "${sweep[@]}" --db pod.db >out 2>err && fail "a pod did all runs"
inside err says '- name: JOB_COMPLETION_COUNT'
inside err says 'value: "8"'
JOB_COMPLETION_INDEX=1 JOB_COMPLETION_COUNT=4 "$conclave" "${sweep[@]}" --db pod.db >out 2>err || fail "a pod failed"
[ "$(seeds_of pod.db)" = "$(seeds_of 1.db)" ] || fail "a pod has the wrong runs"

# A hunt says which part it searched.
JOB_COMPLETION_INDEX=1 JOB_COMPLETION_COUNT=4 "$conclave" hunt quickstart --seeds 1..20 --for 'elections > 0' >out 2>err
grep -q 'of 5 runs of shard 1/4' out || fail "hunt does not say that it searched only a part"

# merge says which runs are missing, and ends with status 1.
merges() { # STATUS OUT DB… ; a merge must not need temporary files, so it gets a folder that is full
    local expected=$1 status=0
    shift
    SQLITE_TMPDIR=/dev/full TMPDIR=/dev/full "$conclave" merge "$@" >out 2>err || status=$?
    [ $status = "$expected" ] || fail "merge ended with status $status instead of $expected"
}
merges 0 all.db 0.db 1.db 2.db 3.db
merges 1 part.db 0.db 1.db 3.db
inside err says '10 of 40 runs of the sweep are missing:'
inside err says 'shard 2/4: 10 runs, from seed 3 of variant 1 of 2 on'
merges 0 again.db part.db 2.db
[ "$(sqlite3 again.db .dump | sha256sum)" = "$(sqlite3 all.db .dump | sha256sum)" ] || fail "merging in two steps gives another database"

# `--runs auto` needs only some of the seeds of its plan. Its database is complete once it has ended.
printf '%s\n' 'duration: 3s' 'algorithm: raft' 'cluster: {nodes: 3}' 'faults: [{at: 1s, crash: leader}]' \
    'objectives: [failover_time.p50 < 1s]' >mine.yaml
for command in sweep run; do
    ends_with 0 $command mine.yaml --runs auto --db $command.db
    ends_with 0 merge $command-copy.db $command.db && ends_with 0 compare $command-copy.db --all && says PASS
    [ "$(sqlite3 $command.db .dump | sha256sum)" = "$(sqlite3 $command-copy.db .dump | sha256sum)" ] || fail "merge changed the runs of $command"
done
ends_with 0 sweep mine.yaml --runs 300 --shard 299/300 --db fixed.db
refuses 'without --runs auto' merge mixed.db sweep.db fixed.db
sqlite3 sweep.db 'UPDATE sweep SET shards = -1'
ends_with 1 merge growing.db sweep.db && says '--resume'
ends_with 1 compare growing.db

# No shard judges an objective. merge prints the verdict, and keeps its status.
sed 's/< 1s/< 10ms/' mine.yaml >unmet.yaml
for i in 0 1; do ends_with 0 sweep unmet.yaml --runs 20 --shard $i/2 --db unmet$i.db; done
ends_with 0 merge unmet.db unmet0.db unmet1.db && says 'conclave compare unmet.db'
ends_with 1 compare unmet.db && says 'failover_time.p50 < 10ms'
ends_with 0 merge quiet.db unmet0.db unmet1.db --quiet && omits .
ends_with 1 merge half.db unmet0.db && omits 'failover_time'

# The jobs for Kubernetes: this runs the script of each pod, with fewer seeds. All sweeps share one volume.
pod() { # NUMBER-OF-THE-JOB
    local script
    script=$(awk -v job="$1" '/^kind: Job/ { n++ } n == job && sub(/^              /, "")' "$jobs/kubernetes.yaml")
    PATH=$(dirname "$conclave"):$PATH sh -ec "${script/1..100000/1..24}" >"$work/out" 2>"$work/err"
}
kubernetes() ( # SCENARIO STATUS
    mkdir -p volume && cp "$1" volume/mine.yaml && cd volume
    for i in {0..7}; do JOB_COMPLETION_INDEX=$i JOB_COMPLETION_COUNT=8 pod 1 || fail "pod $i failed"; done
    status=0
    pod 2 || status=$?
    [ $status = "$2" ] && [ "$(sqlite3 all.db 'SELECT count(*) FROM run')" = 24 ] || fail "the last job has status $status"
)
{ cat mine.yaml; echo 'expect: [elections == 0]'; } >unexpected.yaml
kubernetes mine.yaml 0
kubernetes unmet.yaml 1
kubernetes unexpected.yaml 1
[ "$(compgen -G 'volume/all.db.*' | wc -l)" = 2 ] || fail "the results of the earlier sweeps are lost"

# The jobs for Slurm: a mock of sbatch runs each job at once, on one of several clusters.
mkdir bin
cat >bin/sbatch <<'END'
#!/usr/bin/env bash
echo "sbatch $*" >>calls
array=
while [[ $1 == -* ]]; do
    case $1 in --array=*) array=${1#--array=0-} ;; esac
    shift
done
if [ -n "$array" ]; then
    for ((i = 0; i <= array; i++)); do
        [ "$i" = "${LOST:-none}" ] || SLURM_ARRAY_TASK_ID=$i SLURM_ARRAY_TASK_COUNT=$((array + 1)) bash "$@" >>job.log 2>&1 || echo "failed: $i" >>calls
    done
    echo "17;east"
else
    bash "$@" >>job.log 2>&1 || echo "failed: merge" >>calls
    echo "18;east"
fi
END
chmod +x bin/sbatch
submit() { CONCLAVE=$conclave PATH=$work/bin:$PATH "$jobs/submit" 4 "$@" >out 2>err || fail "submit failed"; }
for scenario in unmet unexpected; do
    submit $scenario-jobs.db $scenario.yaml --runs 20
    [ "$(grep failed: calls)" = 'failed: merge' ] && [ -e $scenario-jobs.db ] || fail "not just the last job fails for $scenario.yaml" calls job.log
    rm calls
done
submit joined.db "${sweep[@]:1}"
inside calls omits failed:
grep -q -- '--clusters=east --dependency=afterok:17 ' calls || fail "the merge job does not wait on the cluster of the array" calls
[ "$(seeds_of joined.db)" = "$(seeds_of all.db)" ] || fail "the jobs lost runs"
[ -z "$(find . -name 'joined.shard*')" ] || fail "the jobs left the databases of the shards"

# An incomplete shard: nothing is deleted, and running the jobs again completes the sweep.
"$conclave" "${sweep[@]}" --shard 2/4 --db late.shard2.db >out 2>err
sqlite3 late.shard2.db 'DELETE FROM run WHERE id > 20'
LOST=2 submit late.db "${sweep[@]:1}"
grep -q 'failed: merge' calls || fail "the merge job did not notice missing runs"
[ ! -e late.db ] && [ "$(find . -name 'late.shard*.db' | wc -l)" = 4 ] || fail "an incomplete merge deleted shards"
grep -q 'shard 2/4: 5 runs, from seed 3 of variant 2 of 2 on' job.log || fail "the merge job does not say what is missing" job.log
submit late.db "${sweep[@]:1}"
[ "$(seeds_of late.db)" = "$(seeds_of all.db)" ] || fail "the repeated jobs lost runs"
echo "shards find their runs, and merge finds the missing ones"
