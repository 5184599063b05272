#!/usr/bin/env bash
# comparison.sh CONCLAVE: sweep, compare and report show what was measured, and no assumed price picks a winner.
source "$(dirname "$0")/../../library"
needs sqlite3 gnuplot
cp "$root"/tests/data/summary/*.yaml "$work"
cd "$work"
unset COLUMNS
short=(loss.yaml --set duration=2m --set 'faults=[{at: 10s, for: 20s, crash: n5}]')
first_table() { grep '^  ' out; }
fits() { # DB ROWS: in 80 columns, the answer, one table, and the caveats
    COLUMNS=80 ends_with 0 compare "$1"
    [ "$(LC_ALL=C.UTF-8 wc -L <out)" -le 80 ] || fail "more than 80 columns"
    awk -v RS= -F '\n' -v rows="$2" 'NR == 1 && NF > 8 || NR == 2 && (NF <= rows || NF > rows + 3) || NR > 3 { exit 1 }' out \
        || fail "not one answer and one table"
}

# ---- The first table ----
ends_with 0 sweep "${short[@]}" --vary algorithm=raft,bully,lease --vary network.loss=0%,5%,10%,20% --runs 8
says 'bully with 5% to 20% loss' '(8 runs each)'
omits 'lease does best' 'lost_time'
matches '^  Packet loss +0% +5% +10% +20% +timeout$' '^  raft .*~ +150 ms$' '^  bully .*! ' '^  lease .* 15 s$'
first_table >of_sweep
fits loss.db 4
ends_with 0 compare loss.db
first_table | cmp -s - of_sweep || fail "sweep has another first table" of_sweep out
omits 'is better\):'
ends_with 0 compare loss.db --all
matches ' timeout +downtime +time p50 +time p99 +changes +storms +brain +failovers$' '^  raft, 20% loss +150 ms +[45][0-9.]+ s~ .* 8/8 +none +8/8$' \
    '^  bully, 20% loss .* 8/8$' '^  lease, 0% loss +15 s '
row=$(grep -m1 '^  bully, 0% loss' out | tr -s ' ')
ends_with 0 compare loss.db --metric failover_time.p50 --variant 'algorithm=bully, network.loss=0%'
[[ $row == *"s $(sed -n 's/^  bully, 0% *8 *\([0-9.]* ms\).*/\1/p' out) "* ]] || fail "another p50 than in: $row"
ends_with 0 compare loss.db --all
matches '^lost_time \(less is better\)' '^storms \(less' '^split_brain \(less' '^  Packet loss +0% +5% +10% +20%$'
ends_with 0 compare loss.db
row=$(grep -m1 '^  bully ' out | tr -s ' ')
ends_with 0 report loss.db -o page.html
[ "$(grep -m1 '>bully</th>' page.html | sed 's/<i>//g; s/<[^>]*>/ /g' | tr -s ' ')" = "$row " ] || fail "the report lacks the row: $row"
ends_with 0 sweep "${short[@]}" --set duration=30s --runs 2 --db long.db --vary raft.pre_vote=false,true \
    --vary raft.check_quorum=false,true --vary raft.election_timeout=150ms..300ms,200ms..400ms,300ms..600ms
matches '^  raft.check_quorum +false +true +false +true$' '^  200ms..400ms( +[0-9]+){4}$'
omits '^  .{79}'
ends_with 0 compare long.db --all
matches '^  false, true, 200ms..400ms '

# A leader with a stalled disk is usable, but commits nothing.
ends_with 0 sweep "${short[@]}" --set duration=30s --set 'faults=[{at: 5s, for: 10s, disk_stall: all}]' \
    --set 'workload={interval: 100ms, guard: quorum}' --vary cluster.nodes=3,5 --runs 2 --db stall.db
matches ' write ' ' outage ' '^  3 nodes +0 s .* (9\.[0-9]+|10[0-9.]*) s '

# ---- No assumed price picks a winner ----
lossy=("${short[@]}" --set network.loss=20% --set network.transport=datagram --set workload.guard=none --vary 'algorithm=raft,lease' --runs 8
    --db lossy.db --replace)
ends_with 0 sweep "${lossy[@]}" --json
is no_choice untested
ends_with 0 sweep "${lossy[@]}" --set leader_change_cost=10s --json && is no_choice untested
ends_with 0 sweep "${lossy[@]}" --set leader_change_cost=10ms --json && is no_choice untested

# ---- The bad tail of availability is the low one ----
ends_with 0 compare lossy.db --metric availability --all
matches ' p1 \(95 % interval\)' && omits p99
ends_with 0 compare lossy.db --metric availability --json
holds "j ->> '\$[0].variants[0].p1' = j ->> '\$[0].variants[0].worst'"
holds "j ->> '\$[0].variants[0].p99' > j ->> '\$[0].variants[0].p50'"

# ---- Failovers stand apart from takeovers ----
cat >size.yaml <<'END'
{duration: 20s, cluster: {nodes: 15}, algorithm: raft, network: {latency: 1ms..5ms}, faults: [{at: 5s, for: 10s, crash: leader}]}
END
apart='^  bully +1 +2[0-9.]+ ms +209 +1 +0 s +14$'
ends_with 0 sweep size.yaml --vary algorithm=raft,bully --runs 3
ends_with 0 compare size.db --all && matches "$apart"
ends_with 0 compare size.db --metric messages_per_reelection
matches '^  bully .* 111.50 ' 'This mixes failovers with takeovers'
ends_with 0 report size.db -o page.html
inside page.html matches 'data-label="failover messages"[^>]*>209<'
inside page.html omits 'data-label="messages per re-election"'
ends_with 0 compare size.db --variant algorithm=raft --metric messages_per_reelection && omits mixes

# ---- A leader that wins again is no leader change ----
ends_with 0 run x3-samewins.yaml --db same.db --quiet
ends_with 0 report same.db -o page.html
moves=$(sqlite3 same.db "SELECT CAST(value AS INT) FROM metric WHERE name = 'leader_changes'")
won=$(sqlite3 same.db "SELECT CAST(value AS INT) FROM metric WHERE name = 'elections'")
[ "$moves" -lt "$won" ] || fail "the same leader never won again"
inside page.html says "leader changes</th><td>$moves;" "the assumed cost of $moves leader change" "and $((won - moves)) re-election"
elections() { sed -n '/<h3>Elections over time/{n;s/.*base64,\([^"]*\)".*/\1/p}' page.html | base64 -d >elections.svg; }
elections
inside elections.svg says " $won won after the start"
inside page.html omits "\b$won (leader )?changes"

# ---- The report shows a storm without winners ----
ends_with 0 run latency-only.yaml --seed 5 --db storm.db --quiet
ends_with 0 report storm.db -o page.html
inside page.html matches '<p class="lead">The cluster has (storms|recurring outages)'
elections
inside elections.svg says 'election storm'
ends_with 0 report size.db -o page.html
elections
inside elections.svg omits 'election storm'

# ---- Earlier releases did not measure everything ----
ends_with 0 compare "$root/tests/data/databases/0.5.0/sweep.db"
matches '^  true, 0% loss .* n/a +n/a +none +-$'
says 'n/a: the version that made these runs did not measure this'

# ---- Steps can pass despite split brain ----
cat >steps.yaml <<'END'
{algorithm: bully, cluster: {nodes: 3}, steps: [{wait: all.leader == leader}, {isolate: leader}, {wait: 5s}]}
END
ends_with 0 sweep steps.yaml --runs 3
says 'All steps passed in 3 of 3 runs.' 'add `split_brain == 0`'
matches '^WARN  split_brain +in 3 of 3 runs'
omits 'invariants'
