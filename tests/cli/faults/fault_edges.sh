#!/usr/bin/env bash
# fault_edges.sh CONCLAVE: no fault recurs in the last instant of a run, and no node is in two groups of a partition.
source "$(dirname "$0")/../../library"
cd "$work"

scenario() { printf '%s\n' 'algorithm: raft' 'cluster: {nodes: 5}' 'duration: 20s' "$@" >s.yaml; }
faults() { # SQL about the table `fault` of 20 runs
    rm -f s.db
    ends_with 0 run s.yaml --seeds 1..20 --db s.db
    sqlite3 s.db "$1"
}
last_begins_at() { # SECONDS LINE…
    scenario "${@:2}"
    [ "$(faults 'SELECT max(begin_ns) / 1000000000 FROM fault')" = "$1" ] || fail "the last fault does not begin at $1 s"
}
groups_are() { # GLOB GROUPS [LINE…]: in every run, the groups match, and no node is named twice
    scenario "faults: [{at: 5s, for: 10s, partition: $2}]" "${@:3}"
    [ "$(faults "SELECT count(*) FROM fault WHERE target GLOB '$1'")" = 20 ] || fail "$2 is not always $1"
    sqlite3 s.db 'SELECT target FROM fault' >targets
    inside targets omits '(n[0-9]).*\1'
}
has_plain_failovers() {
    [ "$(sqlite3 s.db 'SELECT max(end_ns - begin_ns) < 2e9 FROM outage')" = 1 ] || fail "the partition leaves no quorum"
}

last_begins_at 10 'faults: [{every: 10s, for: 5s, crash: leader}]'
last_begins_at '' 'faults: [{every: 20s, crash: leader}]' 'settle: 5s'
says 'this `crash` never begins'
last_begins_at 15 'faults: [{at: 10s, for: 2s, rolling_restart: all, pause_between: 3s}]'
last_begins_at 20 'faults: [{at: 20s, crash: leader}]' 'settle: 5s' # the scenario asks for this instant

groups_are 'n? n? | n? n? n?' '[[leader, n2], [n3, n4, n5]]'
has_plain_failovers
omits warning
groups_are 'n? n? n? | n? n?' '[[leader, n2, n3], [n4, n5]]'
has_plain_failovers
groups_are 'n? n? | n?' '[[n1, n2], [leader]]'
[ "$(sqlite3 s.db "SELECT count(*) FROM fault JOIN leadership l USING (run_id)
    WHERE l.begin_ns < 5e9 AND l.end_ns > 5e9 AND target GLOB '*| ' || node")" = 20 ] || fail "the leader is not in its group"
groups_are 'n? n? n? | n? n?' '[[majority], [minority]]'
groups_are 'n1 | n?' '[[n1], [random]]'
groups_are 'n? | n? n? n? n?' '[[leader], [all]]'
omits warning
groups_are '*|*' '[[leader, n1, n2], [n3, n4, n5]]'
says 'no node can swap places with `leader`'

# ---- A clock cannot stand still or run twice as fast ----
for drift in 100% -100%; do
    refuses 'between -90% and 90%' run quickstart --set "faults=[{at: 1s, clock_drift: n1, to: $drift}]"
done
