#!/usr/bin/env bash
# system_terms.sh CONCLAVE: what a run of a system prints says `master`, `primary` and so on, as the system does.
source "$(dirname "$0")/../../library"
systems=$(cd "$root/scenarios/systems" && grep -lE '^terms: .*leader:' -- *.yaml)
cd "$work"
[ -n "$systems" ] || fail "no system has a word for its leader"

turn=0 step=1
is_large_sample || step=3
for system in $systems; do
    system=${system%.yaml}
    printf 'duration: 40s\nsystem: %s\ncluster: {nodes: 3}\nfaults: [{at: 20s, for: 10s, crash: leader}]\n' "$system" >a.yaml
    "$conclave" run a.yaml --trace trace --db runs.db >run
    for format in text svg perfetto shiviz; do "$conclave" timeline a.yaml --format "$format" >"timeline.$format"; done
    "$conclave" why a.yaml --election 1 >why
    "$conclave" why a.yaml --outage 0 >outage
    "$conclave" check a.yaml >check 2>&1
    "$conclave" compare runs.db >compare
    : >tune # it takes longer than all the rest, so it gets a sample of the systems
    if ((turn++ % step == 0)); then "$conclave" tune a.yaml --budget 1h --jobs 1 >tune; fi
    rm runs.db
    # Names stay: fields of messages, and the fault's `leader`.
    if grep -wniE 'leaders?|leads|leading' -- * | grep -vE 'leader=|"leader":|"cat":"leads"|crash: leader|leader-elect'; then
        echo "$system has another word for its leader"
        exit 1
    fi
done
echo "each system has its own words"
