#!/usr/bin/env bash
# grid.sh CONCLAVE: variants by conditions are a short grid, --all has the details, and a failure ends with its reason.
source "$(dirname "$0")/../../library"
export LC_ALL=C.UTF-8
unset COLUMNS
cd "$work"

cat >loss.yaml <<'END'
algorithm: raft
cluster: {nodes: 5}
duration: 5m
failure_timeout: 1s
network: {transport: datagram, latency: 1ms..5ms}
faults:
  - {every: 60s, for: 10s, crash: leader}
END

# The whole answer fits on a screen, and has each warning once, in one line.
ends_with 0 sweep loss.yaml --vary algorithm=raft,bully,lease --vary network.loss=0%,5%,10%,15%,20%,25%,30% --runs 10 \
    --set lease.whole_seconds=true
[ "$(cat out err | wc -w)" -le 200 ] || fail "more than 200 words"
matches '^  Packet loss +0% +5% .* 30%$' '^  raft +[0-9.]+ s\*' '^  bully .* s!' '^  \* best of those that pass, .*! split brain'
says 'may be unfair to lease' 'plot loss.db -o loss.svg'
omits '^.{101}' ' $' 'k/n' 'hides outages' '^ +\^$'
[ "$(cat out err | grep -c 'two leaders may act\|can end 1s early')" = 2 ] || fail "not each warning once"

ends_with 0 compare loss.db --all
says 'k/n: in k of n runs' 'Split brain hides outages' 'a holder that loses the store'
matches '^  lease, 30% loss .* [0-9]+/10'

# Bully has the least downtime under loss, but only Raft has no split brain.
ends_with 0 compare loss.db --metric downtime.total
omits '^  lease, .*\*' '^  bully, .*\*'
matches '^  Split brain: +bully with 5% to 30% loss$' '^ +lease in all cases$'

# The plot says what would mislead.
if installed gnuplot; then
    ends_with 0 plot loss.db --metric failover_time.p50 -o loss.svg
    omits 'too few values'
    inside err says 'may be unfair to lease'
    inside loss.svg says 'may be unfair'
    inside loss.svg omits 'conclave compare'
fi

# Settings of one algorithm form a grid, too. Expectations need the table.
settings=(loss.yaml --set duration=70s --vary 'raft.pre_vote=false,true' --vary 'network.loss=0%,5%' --runs 2 --replace --db own.db)
ends_with 0 sweep "${settings[@]}"
matches '^  Packet loss +0% +5%$' '^  raft.pre_vote=true '
ends_with 0 sweep "${settings[@]}" --set 'expect=[elections > 0]'
matches ' PASS '

# The report has the time of split brain without the overlaps at handovers.
ends_with 0 sweep loss.yaml --vary algorithm=raft,bully --set network.latency=40ms --runs 10 --db split.db \
    --set 'faults=[{at: 9s, for: 3s, isolate: leader}, {every: 20s, for: 5s, crash: leader}]'
said=$(sqlite3 split.db "SELECT printf('%.3g s', sum(time_ns) / 1e10) FROM harm WHERE kind = 'two_writers'")
ends_with 0 report split.db -o split.html
inside split.html matches "data-label=\"split-brain time\"[^/]*<b>${said:?}</b>"

# ---- The result of a failure ----
mkdir suite
echo '{duration: 5s, cluster: {nodes: 3}, algorithm: raft, expect: [availability < 1%], variants: [{name: a}, {name: b}]}' >suite/a.yaml
echo '{duration: 5s, cluster: {nodes: 3}, algorithm: raft, objectives: [availability < 1%]}' >suite/b.yaml
ends_with 1 run suite/a.yaml
matches '^FAIL  availability < 1%' '^Result: FAILED'
ends_with 1 run suite/b.yaml --set objectives=[] --max-events 10
matches '^FAIL  The run ended early' '^Result: FAILED'
ends_with 1 run suite
matches '^Result: FAILED; 2 files failed' '^Next: conclave why suite/a.yaml'
ends_with 1 run suite/b.yaml suite/a.yaml --runs 2
matches '^suite/b.yaml .* FAIL$' '^  FAIL +availability < 1%'

# A skipped expectation has the reason that the user can act on.
ends_with 1 run loss.yaml --set duration=1m --set 'workload={interval: 20s, guard: auto}' --set 'faults=[{at: 21s, crash: leader}]' \
    --set 'expect=[write_outage.max < 100ms]'
matches 'SKIP .*`workload.interval` exceeds the limit'
