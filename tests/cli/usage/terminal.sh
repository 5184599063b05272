#!/usr/bin/env bash
# Text for people begins with the answer, and fits a terminal of 80 columns.
source "$(dirname "$0")/../../library"
cd "$root"
export LC_ALL=C.UTF-8
unset COLUMNS

prints() { # PATTERN OPTION…
    "$conclave" run quickstart "${@:2}" >"$work/said" 2>/dev/null || [ $? = 1 ]
    inside "$work/said" matches "$1"
}
shows() { prints "$@" --all; }
prints '^  downtime.total +[0-9]+ ms'
! grep -q term_growth "$work/said" || fail "the short summary has a minor metric"
prints '^  leader_changes +0' --set 'faults=[]' --set 'expect=[1 < 2*term_growth]'
grep -q '^  term_growth ' "$work/said" || fail "the metric of an expectation is missing"
shows ' downtime +none after the start' --set 'faults=[]'
grep -q '^  term_growth ' "$work/said" || fail "--all lacks a metric"
! grep -q ' -$' "$work/said" || fail "a figure without a value is shown"
shows 'stays down: it never had a usable leader' --set network.loss=100% --set settle=0s --set 'faults=[]'
shows '^WARN  The crash at 5 s did not happen' --set network.loss=100% --set settle=0s
grep -q 'stays down: it never had a usable leader' "$work/said" || fail "the misses hide the answer"
prints '^WARN +downtime.total +never had a usable leader' --set duration=10ms --set 'faults=[]' --set settle=0s
prints 'the run ended during an outage' --set 'faults=[{at: 5s, crash: leader}]' --set duration=5001ms --set settle=0s --set faults.0.every=1h
shows 'stays down: it did not recover in the remaining' --set 'faults=[{at: 5s, crash: all}]' --set settle=0s
prints '^WARN +split_brain +two leaders could commit' --set algorithm=bully --set workload.guard=none
prints '^FAIL  The run ended early' --max-events 500
! grep -q 'begin sooner' "$work/said" || fail "a fault is blamed for the limit"

# Only a command for copying and quoted source may be longer.
fits() {
    COLUMNS=80 "$conclave" "$@" >"$work/said" 2>&1 || [ $? = 1 ] || fail "$*: $(cat "$work/said")"
    ! grep -vE '^ *((Next: )?conclave |Manual: +/|[0-9]* \|)' "$work/said" | grep -E '^.{81}' || fail "too wide: $*"
}
fits run quickstart --all
fits sweep quickstart --seeds 1..3 --vary raft.pre_vote=false,true --set 'expect=[elections < 1]' --db "$work/a.db"
fits compare "$work/a.db" --baseline raft.pre_vote=false
fits compare "$work/a.db" --against "$work/a.db"
fits replay "$work/a.db" --run 1
fits check quickstart --set raft.heartbeat_interval=140ms
for list in algorithms faults metrics techniques; do fits list $list; done
for name in raft etcd sweep language json database repetition; do fits describe $name; done
fits describe
fits help
fits help --all
[ -z "$(grep ':$' "$work/said" | sort | uniq -d)" ] || fail "a group of the help appears twice"
