#!/usr/bin/env bash
# conformance_finds_bugs.sh CONCLAVE: the conformance suite finds every bug of the reference programs, and blames no legal variant.
source "$(dirname "$0")/library"
bug_runs=1 choice_runs=1 model_runs=3
if is_large_sample; then bug_runs=100 choice_runs=5 model_runs=100; fi

for kind in raft bully lease; do
    # ---- A bug breaks the rule of its test with the default seed, and with 95 of 100 seeds ----
    while read -r bug test; do
        for runs in $(printf '%s\n' 1 $bug_runs | uniq); do
            ends_with 1 run "stories/$kind/$test" --program "python3 reference_$kind.py $bug" --runs "$runs" --json
            holds "j ->> '\$.scenarios[0].failed_runs' - j ->> '\$.scenarios[0].setup_failures' >= 0.95 * $runs"
        done
    done < <(python3 "reference_$kind.py" --bugs)

    # ---- A legal choice passes every test ----
    for choice in $(python3 "reference_$kind.py" --choices); do
        ends_with 0 run "stories/$kind" --program "python3 reference_$kind.py $choice" --runs $choice_runs --json
        is outcomes.skipped 0
    done

    # ---- A program that does nothing passes no test ----
    ends_with 1 run "stories/$kind" --program "python3 idle.py $kind" --json
    is outcomes.passed 0 && is outcomes.skipped 0
done
for option in pre_vote check_quorum; do
    ends_with 0 run stories/raft --program 'python3 reference_raft.py' --set "reference.$option=true" --runs $choice_runs
done

# ---- With each option of our models, every test passes or is skipped ----
# raft.initial_log is no choice of the algorithm: like cluster.initial, it changes the situation that a test sets up.
models=(
    raft.{tick_interval=25ms,wait_for_disk=true,candidate_timeout=50ms..100ms,candidate_backoff=true,check_quorum=true}
    raft.{timeouts={fixed,phi_accrual,dynatune},pre_vote={false,true,thesis,etcd,kafka},follower_lease={true,false},leader_lease=true}
    raft.{stop_transfers=true,quorum={all,weighted},replication=false,priority_timeouts=true,load_aware=true}
    raft.breaker_elections=4
    'raft={rules: etcd, heartbeat_interval: 30ms}' # with the default interval, a timeout has only two ticks
    bully.{rules=paper,detection=probe,rank=id,takeover=false,require_majority=true,handoff=true,timeouts=phi_accrual,breaker_elections=4}
    lease.{release_on_cancel=true,on_loss=exit,identity=node,store=replicated,round_robin=true,load_aware=true}
)
for option in "${models[@]}"; do
    ends_with 0,1 run "stories/${option%%[.=]*}" --set "$option" --runs $model_runs --json
    is outcomes.failed 0
done
echo "the conformance suite finds every bug, and blames no legal choice"
