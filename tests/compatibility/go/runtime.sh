#!/usr/bin/env bash
# runtime.sh CONCLAVE PROGRAM: runs the tests of tests/compatibility/go/ordinary, which PROGRAM is built from.
program=(--program "$(realpath "$2")")
source "$(dirname "$0")/../../cli/program/library"

cat >one.yaml <<'END'
duration: 10s
cluster: {nodes: 1}
algorithm: ordinary
network: {latency: 1ms}
disk: {sync: 1ms}
END
passes() { # TEST [FAULT [OPTION…]]
    ends_with 0 run one.yaml "${program[@]}" --trace - --set "ordinary.test=$1" --set "faults=[${2:-}]" "${@:3}"
    says 'n1 prints passed'
}
passes echo
passes timers
passes pause '{at: 2500ms, for: 4500ms, pause: n1}'
passes jump '{at: 1s, clock_jump: n1, by: -1h}'
passes crash '{every: 200ms, for: 50ms, crash: n1}' && says 'n1 prints life 40'
passes stop '{at: 2s, stop: n1}' && says '3.001000000 n1 prints passed'
passes store
passes knows '' --set 'cluster={nodes: 3, priorities: {n1: 5, n3: -1}}' && says 'n1 prints 3 1 [n2 n3] 1' 'n2 prints 2 1 [n1 n3] 1'
passes until '' --all && says '3.000 s  n1 stopped leading'
passes machine '{at: 1s, for: 1s, crash: n1}, {at: 3s, stop: n1}' --set cluster.nodes=2 && says 'passed terminated n1n1'
ends_with 0 run "$root/tests/cli/program/commands.yaml" "${program[@]}" --set ordinary.test=obey
ends_with 1 run one.yaml "${program[@]}" --set ordinary.test=panic && says 'panic: a bad mood'

# Each order and each random number changes with the seed, and with nothing else.
for seed in 1 2 3; do
    passes orders '' --seed $seed
    sed -n 's/^.* n1 prints //p' out | grep -v passed >>orders
done
[ "$(sort -u orders | wc -l)" = 24 ] || fail "seeds share an order: $(sort orders | uniq -d)"
for jobs in 1 3; do
    ends_with 0 sweep one.yaml "${program[@]}" --set ordinary.test=orders --set cluster.nodes=3 --seeds 1..20 --jobs $jobs --db $jobs.db
    sqlite3 $jobs.db 'SELECT trace_hash FROM run ORDER BY seed' >$jobs.txt
done
cmp 1.txt 3.txt || fail 'the same seed gives another run'
echo "the runtime works"
