#!/usr/bin/env bash
# run_variants.sh CONCLAVE: `run` tests the base and each variant of a file with goals, and agrees with `sweep`.
source "$(dirname "$0")/../../library"
cd "$work"
export CONCLAVE_SCENARIOS=$root/scenarios

cat >base.yaml <<'END'
duration: 30s
cluster: {nodes: 3}
faults: [{at: 15s..16s, crash: leader}]
END
variants='variants: [{name: fast}, {name: slow, set: {raft.election_timeout: 4s..8s}}]'
test_file() { { cat base.yaml && printf '%s\n' "${@:2}"; } >"$1"; }
mkdir suite

# ---- A variant that fails ----
test_file suite/t.yaml 'algorithm: raft' 'runs: 20' 'expect: [failover_time.max < 3s]' "$variants"
ends_with 1 sweep suite/t.yaml --json
is 'variants[1].failed_goals[0].seed' 8
is 'variants[1].expectations[0].first_failed_seed' 1
for target in suite suite/t.yaml; do
    ends_with 1 run "$target" --json --db "$(basename "$target").db"
    is 'scenarios[0].outcome' failed
    is 'scenarios[0].failed_runs' 0
    is 'scenarios[0].variants[0].outcome' passed
    is 'scenarios[0].variants[1].failed_runs' 20
    is 'scenarios[0].variants[1].failed_goals[0].seed' 8
done
ends_with 1 compare suite.db
ends_with 1 run suite --quiet && says 'variant slow' 'seed 8' && omits 'variant fast'

# ---- --seed and --variant select runs ----
ends_with 1 run suite/t.yaml --seed 3 --json --junit one.xml --db one.db
is seed 3
is 'variants[0].outcome' passed
is 'variants[1].outcome' failed
is 'variants[1].runs' 1
inside one.xml says 'classname="'{fast,slow}'"' 'failures="1"'
[ "$(sqlite3 one.db 'SELECT count(*) FROM run')" = 1 ] || fail "the screen of one run stores only that run"
ends_with 1 run suite/t.yaml --seed 3 && matches '^PASS  variant fast ' '^FAIL  variant slow ' ' leads$'
ends_with 0 run suite/t.yaml --variant fast && omits slow

# ---- An experiment runs only its base; one goal of a variant makes it a test ----
test_file experiment.yaml 'algorithm: raft' "$variants"
ends_with 0 run experiment.yaml && says 'only the base ran; for its 2 variants'
test_file own.yaml 'algorithm: raft' 'variants: [{name: a}, {name: b, set: {expect: [elections == 0], runs: 3}}]'
ends_with 1 run own.yaml --json
is 'variants[1].failed_runs' 3

# ---- A file without a base, and an invalid variant ----
test_file open.yaml 'expect: [elections > 0]' 'variants: [{name: a, set: {algorithm: raft}}, {name: b, set: {algorithm: bully}}]'
ends_with 0 run open.yaml --json
is variant a
is 'variants[0].variant' b
test_file wrong.yaml 'algorithm: raft' 'expect: [elections > 0]' 'variants: [{name: a, set: {cluster.nodes: 0}}]'
ends_with 2 run wrong.yaml
ends_with 2 run wrong.yaml open.yaml
test_file typo.yaml 'algorithm: raft' 'variants: [{name: a}, {name: b, set: {raft.prevote: true}}]'
ends_with 2 run typo.yaml && says pre_vote
ends_with 2 run typo.yaml --set duration=20s
ends_with 0 run typo.yaml --variant a
test_file narrow.yaml 'algorithm: raft' 'variants: [{name: a, set: {faults.0.crash: n3}}]'
ends_with 0 run narrow.yaml --set cluster.nodes=2

# ---- In a suite, --variant selects the files that have it ----
test_file suite/plain.yaml 'algorithm: raft' 'expect: [elections == 0]'
ends_with 0 run suite --variant fast --json && is 'scenarios[0].variant' fast && omits plain.yaml
ends_with 1 run suite --variant slow
ends_with 2 run suite --variant fats
echo '[' >suite/plain.yaml
ends_with 2 run suite --variant fast

# ---- A sweep says that it leaves out the base, unless a variant is the base ----
test_file changed.yaml 'algorithm: raft' 'expect: [elections > 0]' 'variants: [{name: a, set: {raft.pre_vote: true}}]'
ends_with 0 sweep changed.yaml --runs 2 && says 'also tests its base'
ends_with 1 sweep suite/t.yaml --replace && omits 'its base'

# ---- `sometimes` needs one run of any variant, and one seed skips it ----
test_file shown.yaml 'algorithm: raft' 'runs: 5' 'expect: [sometimes: failover_time.max > 3s]' "$variants"
test_file unshown.yaml 'algorithm: raft' 'runs: 5' 'expect: [sometimes: storms > 99]' "$variants"
for command in run sweep; do
    ends_with 0 "$command" shown.yaml
    ends_with 1 "$command" unshown.yaml
done
ends_with 0 run unshown.yaml --seed 1
ends_with 0 run unshown.yaml --runs 1
ends_with 0 run shown.yaml && matches '^PASS  sometimes' && omits SKIP skipped
ends_with 0 run shown.yaml --json --junit shown.xml && is 'scenarios[0].expectations[0].outcome' passed
inside shown.xml omits '<skipped'
ends_with 0 sweep unshown.yaml --db part.db --variant fast
for quiet in --json --quiet; do
    ends_with 1 sweep unshown.yaml --db both.db --replace --variant fast --variant slow "$quiet"
done

# ---- The worst seed is the same after --resume, also if the limit is a metric ----
for goal in 'failover_time.max < 300ms' 'failover_time.max < startup_time' 'availability > 99 %'; do
    test_file worst.yaml 'algorithm: raft' 'runs: 40' "expect: [$goal]"
    ends_with 1 run worst.yaml
    worst=$(grep '^Next: conclave why' out)
    rm -f worst.db
    ends_with 0,1 sweep worst.yaml --runs 39
    ends_with 1 sweep worst.yaml --resume && matches "^$worst\$"
done

# ---- Only an expectation that needs a violation allows it ----
for command in run 'sweep --runs 2 --replace'; do
    read -ra words <<<"$command"
    ends_with 0 "${words[@]}" quorum-count
    for goals in '' 'safety_violations >= 0' 'safety_violations > 0 or elections > 0' 'sometimes: safety_violations > 0'; do
        ends_with 1 "${words[@]}" quorum-count --variant 'count 2' --set "expect=[$goals]"
    done
done
