#!/usr/bin/env bash
# why_trace.sh CONCLAVE: an explanation agrees with the trace, also if faults overlap.
# shellcheck source=tests/library
source "$(dirname "$0")/../../library"
cd "$work"
why() { # KEYS FAULTS ARGUMENT…: of three nodes
    echo "{cluster: {nodes: 3}, $1, faults: [$2]}" >s.yaml
    ends_with 0,1 why s.yaml --no-advice --json "${@:3}"
}
part() { # INDEX MILLISECONDS PATTERN
    is "outage_parts[$1].duration_ns" "${2}000000"
    holds "j ->> '\$.outage_parts[$1].what' LIKE '$3'"
}
raft='algorithm: raft, duration: 30s' lease='network: {transport: datagram}, algorithm: lease, duration: 60s'

# ---- A lost quorum has a row for each reason, and for each fault that keeps it lost ----
first='{at: 5s, for: 1s, crash: [n1, n3]}, {at: 5.2s, duplicate: 1%}'
for second in 'partition: [[n1], [n2], [n3]]' 'crash: [n1, n3]' 'loss: 100%'; do
    why "$raft" "$first, {at: 5.5s, for: 10s, $second}" --outage 1
    part 0 1000 '%faults.0%' && part 1 9500 '%faults.2%'
done
why "$raft" '{at: 5s, crash: all}, {at: 7s, loss: 1%}, {at: 10s, restart: n1}, {at: 20s, restart: n2}' --outage 1
part 0 5000 '%none of%faults.0%' && part 1 10000 '%1 of 3%faults.0%'
# No single fault is named for several, or for the occurrences of a recurring one.
why "$raft" "$first, {at: 5.5s, for: 10s, isolate: n1}, {at: 5.5s, for: 10s, isolate: n3}" --outage 1
part 1 9500 '%available)'
why "$raft" '{at: 5s, every: 200ms, for: 300ms, partition: [[n1], [n2], [n3]]}' --outage 1
part 0 24700 '%available)'

# ---- A fault that the leader would have survived is not the cause ----
for second in 'crash: n3' 'pause: n3' 'isolate: n3'; do
    why "$lease" "{at: 20s, for: 5s, isolate: n3}, {at: 23s, $second}" --election 2
    is experiment confirmed && is fault 2
done
why "$lease" '{at: 20s, for: 5s, isolate: n3}, {at: 23s, crash: n3}' --election 2
holds "j -> 'backwards' LIKE '%faults.1%'"

# ---- A reaction to an omitted fault does not take the place of another fault ----
why "$lease" '{at: 20s, for: 1s, crash: n3}, {at: 22s, isolate: n3}, {when: any starts, at: 1s, for: 1s, duplicate: 1%}' --election 2
is experiment either && is fault 1 && is second_fault 3

# ---- A message is overdue only if the run has waited for it ----
why "$raft" '{at: 29s, latency: 2s}' --election 2
says 'under way' && omits 'ten seconds'
why "$raft" '{at: 5s, latency: 1m}' --election 2
says 'ten seconds'

# ---- A lease that the store has lost has not expired ----
why 'algorithm: lease, duration: 60s, lease: {retry_period: 5s}' '{at: 20s, crash: leader}, {at: 25s, wipe: store}'
ends_with 0,1 why s.yaml --no-advice --election 2 && says 'lost its data' && omits 'expired'
ends_with 0,1 why s.yaml --no-advice --seed 10 --election 2 --set duration=2m --set 'faults=[{at: 60s, wipe: store}]'
says 'lost its data' && omits 'expired' 'too late'
ends_with 0,1 why s.yaml --no-advice --election 2 --set 'faults=[{at: 20s, crash: leader}, {at: 25s, for: 1s, crash: store}]'
says 'expired' && omits 'lost its data'
