#!/usr/bin/env bash
# growth.sh CONCLAVE [all] : a task that is ten times as large needs about ten times as many instructions,
# and some long tasks fit into 100 MB.
# callgrind counts the instructions, so the load of the machine does not matter. With `all`, it also counts those of
# reports, which takes as long as the rest.
source "$(dirname "$0")/../../library"
export LC_ALL=C
most=13 # times; the start of the program costs the same in both runs, so a linear task stays below 10

needs valgrind
cd "$work"
failed=0
# valgrind stops at the debugging information of some versions of clang.
strip -o program "$conclave" && conclave=$work/program

count() { # arguments of the program
    local status=0
    valgrind --tool=callgrind --callgrind-out-file=/dev/null "$conclave" "$@" >out.txt 2>log.txt || status=$?
    if [ "$status" -gt "${worst_status:-2}" ] || ! grep -q 'Collected' log.txt; then
        echo "growth: conclave $* ended with status $status:" >&2
        cat log.txt >&2
        exit 1
    fi
    sed -n 's/.*Collected : *//p' log.txt
}

# Runs a command with small.* and then with large.*: `@` in the arguments stands for the size.
grows() { # what, arguments
    local what=$1 small large
    shift
    small=$(count "${@//@/small}")
    large=$(count "${@//@/large}")
    awk -v what="$what" -v small="$small" -v large="$large" -v most=$most 'BEGIN {
        bad = large > most * small
        printf "%-44s %12.0f %12.0f  %5.1f times%s\n", what, small, large, large / small, bad ? ": TOO MANY" : ""
        exit bad }' || failed=1
}

# ---- Recurring faults that overlap themselves: 400 at once, and 4000 ----
overlapping() { # duration
    cat <<END
algorithm: raft
cluster: {nodes: 3}
duration: $1
faults:
  - {every: 20ms, for: 100s, loss: 1%}
  - {every: 20ms, for: 100s, latency: 1ms..2ms, between: [n1, n2]}
END
}
overlapping 4s >small.yaml
overlapping 40s >large.yaml
grows "run: overlapping loss and latency" run @.yaml --quiet

# ---- A latency for each pair of nodes: 300 pairs, and 3081 pairs ----
pairs() { # nodes
    awk -v nodes="$1" 'BEGIN {
        printf "cluster: {nodes: %d}\nalgorithm: raft\nduration: 1ms\nnetwork:\n  links:\n", nodes
        for (a = 1; a <= nodes; a++)
            for (b = a + 1; b <= nodes; b++)
                printf "    - {between: [n%d, n%d], latency: %dus}\n", a, b, 1000 + a * b }'
}
pairs 25 >small.yaml
pairs 79 >large.yaml
grows "check: a latency for each pair of nodes" check @.yaml
grows "run: a latency for each pair of nodes" run @.yaml --quiet

matrix() { # nodes
    awk -v nodes="$1" 'BEGIN {
        for (i = 1; i <= nodes; i++) printf ",n%d", i
        for (i = 1; i <= nodes; i++) {
            printf "\nn%d", i
            for (k = 1; k <= nodes; k++) printf ",%d", 10 + (i * k) % 90
        }
        print "" }'
}
matrix 25 >small.csv
matrix 79 >large.csv
grows "import: a round trip for each pair of nodes" import --system etcd --nodes 79 --ping @.csv -o @.yaml
matrix 200 >rtt.csv
"$conclave" import --system etcd --nodes 200 --ping rtt.csv -o rtt.yaml --quiet
[ "$(grep -c 'between:' rtt.yaml)" -ge 19900 ] || { echo "import leaves out pairs of 200 nodes"; failed=1; }

# ---- Nodes of a graph: 200, and 2000 ----
graph() { # nodes, faults
    echo "{duration: 5s, algorithm: echo, cluster: {nodes: $1}, network: {latency: 1ms, topology: grid},
           campaigns: manual, faults: [{at: 1ms, campaign: n1}, $2]}"
}
for fault in campaign isolate; do
    graph 200 "{at: 1ms, $fault: n7}" >small.yaml
    graph 2000 "{at: 1ms, $fault: n7}" >large.yaml
    worst_status=0 grows "why: nodes of a graph, $fault" why @.yaml --no-advice
done

# ---- Variants: 30, and 300 ----
variants() { # number
    awk -v count="$1" 'BEGIN {
        print "cluster: {nodes: 3}\nalgorithm: raft\nduration: 1s\nfaults: [{at: 500ms, crash: leader}]"
        print "expect:\n  - availability > 10%\n  - sometimes: elections > 0\nvariants:"
        for (i = 1; i <= count; i++)
            printf "  - {name: variant %d, set: {raft.heartbeat_interval: %dus}}\n", i, 10000 + i }'
}
variants 30 >small.yaml
variants 300 >large.yaml
grows "sweep: variants" sweep @.yaml --seed 1 --jobs 1 --db @.db
grows "compare: variants" compare @.db

# A report shows the 40 most interesting variants, so it costs less.
if command -v gnuplot >/dev/null; then
    if [ "${2:-}" = all ]; then grows "report: variants" report @.db -o @.html; fi
    "$conclave" report large.db -o large.html
    grep -q 'this report shows [0-9]* of the 300 variants' large.html || { echo "the report does not say what it leaves out"; failed=1; }
    [ "$(sed -n '/<h3>Elections over time/{n;s/.*base64,\([^"]*\)".*/\1/p}' large.html | base64 -d | grep -c ' won after')" -le 40 ] || { echo "a picture of the report has more than 40 rows"; failed=1; }
fi

# ---- Elections in two runs: 300, and 3000 ----
elections() { # seconds
    cat <<END
{duration: $1s, algorithm: raft, cluster: {nodes: 3}, faults: [{every: 1s, for: 500ms, crash: leader}],
 expect: [downtime.max < 10s]}
END
}
elections 150 >small.yaml
elections 1500 >large.yaml
# A command that refuses its arguments would grow by nothing.
query() { # what, arguments
    worst_status=0 grows "$1: elections" "${@:2}"
}
query sweep sweep @.yaml --seed 1 --jobs 1 --vary raft.heartbeat_interval=50ms,60ms --db @-elections.db
query compare compare @-elections.db --all
query "compare --against" compare @-elections.db --against @-elections.db
query merge merge @-merged.db @-elections.db
query replay replay @-elections.db 1
query why why @-elections.db 1 --no-advice # the budget of the advice would hide the growth
if command -v gnuplot >/dev/null; then
    for metric in {election,reelection,detection,failover}_time downtime; do
        query "plot $metric.p50" plot @-elections.db --kind sensitivity --metric "$metric.p50" -o @.svg
    done
    for kind in downtime election-time storm leadership trade-off; do
        query "plot $kind" plot @-elections.db --kind $kind -o @.svg
    done
    if [ "${2:-}" = all ]; then query report report @-elections.db -o @.html; fi
fi

# ---- Plots of a long run with stale leaders: 150 overlaps, and 1500 ----
stale_leaders() { # seconds, database
    echo "{duration: $1s, algorithm: raft, cluster: {nodes: 3}, faults: [{every: 1s, for: 500ms, isolate: leader}]}" >stale.yaml
    "$conclave" run stale.yaml --seed 1 --quiet --db "$2"
}
if command -v gnuplot >/dev/null; then
    stale_leaders 150 small-stale.db
    stale_leaders 1500 large-stale.db
    for kind in lanes leadership; do
        worst_status=0 grows "plot $kind: a long run" plot @-stale.db --kind $kind -o @.svg
    done
fi

# ---- Variants that five seeds cannot tell apart: 40, and 400 ----
close_variants() { # heartbeat intervals, database
    echo '{duration: 2s, algorithm: raft, cluster: {nodes: 3}, faults: [{at: 800ms..1s, crash: leader}]}' >close.yaml
    "$conclave" sweep close.yaml --seeds 1..5 --quiet --db "$2" --vary network.latency=1ms,2ms \
        --vary "raft.heartbeat_interval=$(seq -s, -f %gms 30 $((29 + $1)))" --vary "network.loss=$(seq -s, -f %g%% 0 9)"
}
close_variants 2 small-close.db
close_variants 20 large-close.db
worst_status=0 grows "compare: close variants" compare @-close.db

# ---- Memory ----
fits() { # what, status, words of the output, arguments
    local status=0
    (ulimit -d 97000; exec "$conclave" "${@:4}") >out.txt 2>&1 || status=$?
    if [ "$status" = "$2" ] && grep -qF -- "$3" out.txt; then
        printf '%-44s fits into 100 MB\n' "$1"
    else
        echo "$1: status $status with 100 MB, wanted $2 and '$3':"
        head -n 20 out.txt
        failed=1
    fi
}
cat >storm.yaml <<'END'
duration: 12010s
algorithm: raft
raft: {election_timeout: 150ms..160ms, heartbeat_interval: 50ms}
cluster: {nodes: 5}
network: {latency: 5ms..10ms}
faults: [{at: 5s, for: 200min, latency: 200ms..250ms}]
END
fits "why: a storm of 200 minutes" 0 'with the votes of' why storm.yaml --all
loop() { echo "{duration: 20s, algorithm: raft, cluster: {nodes: 30}, faults: [$1]}" >loop.yaml; }
loop '{when: any starts, wipe: it}'
fits "run: a fault that triggers itself" 2 'triggers itself' run loop.yaml
loop '{when: n1 starts, wipe: n2}, {when: n2 starts, wipe: n1}'
fits "run: faults that trigger each other" 2 'faults.1' run loop.yaml

# ---- Runs: the page about them does not grow ----
if command -v gnuplot >/dev/null; then
    variants 1 >runs.yaml
    size() { # seeds
        "$conclave" sweep runs.yaml --seeds "1..$1" --quiet --db "runs$1.db" >log.txt 2>&1 || true
        { "$conclave" report "runs$1.db" 2>log.txt || [ $? = 1 ]; } | wc -c # one of so many runs ends in its outage
    }
    small=$(size 1100) large=$(size 5500)
    echo "report: $small bytes about 1100 runs, $large bytes about 5500 runs"
    [ "$large" -lt $((small * 12 / 10)) ] || failed=1
fi

exit $failed
