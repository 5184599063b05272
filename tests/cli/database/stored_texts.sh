#!/usr/bin/env bash
# stored_texts.sh CONCLAVE: tables and plots speak of settings only if the stored text still gives the stored rows.
source "$(dirname "$0")/../../library"
needs sqlite3 gnuplot
cd "$work"
cat >s.yaml <<'YAML'
algorithm: raft
failure_timeout: 1s
cluster: {nodes: 3}
network: {transport: tcp}
duration: 30s
leader_change_cost: 2s
phases: fixed # as the version below would have run it
workload: {interval: 200ms, guard: auto}
faults: [{at: 10s..12s, for: 10s, isolate: leader}]
YAML
# as_released FROM TO [SQL]: a copy that 0.14.0 could have stored.
as_released() { cp "$1" "$2" && sqlite3 "$2" "UPDATE run SET version = '0.14.0'; ${3:-}"; }
other_meaning="UPDATE run SET scenario_text = replace(scenario_text, 'for: 10s', 'for: 9s')"
differs='run 1 differs from the stored run: version 0.14.0 stored it'
ends_with 0 sweep s.yaml --vary algorithm=raft,bully --runs 20 --db now.db --quiet

# ---- Runs that still repeat keep their answer, also if a metric was corrected since ----

ends_with 0 compare now.db
says 'Choose raft' workload.guard
cp out answer
as_released now.db same.db
ends_with 0 compare same.db
cmp out answer || fail 'the version has changed the answer'
as_released now.db corrected.db "UPDATE run SET version = '0.13.0'; UPDATE metric SET value = value + 1 WHERE name = 'lost_time'"
ends_with 0 compare corrected.db
says 'Choose raft'
ends_with 0 plot same.db -o same.svg
inside same.svg says isolated

# ---- The others keep their values, but get no choice and no description ----

as_released now.db other.db "$other_meaning"
for options in '' --all '--prefer availability' '--format markdown' '--format latex'; do
    read -ra words <<<"$options"
    ends_with 0 compare other.db "${words[@]}"
    says 'No choice: some stored runs' 'run 1 differs from the stored run'
    omits Choose 'workload.guard'
done
values_of() { sed -E '/"(choice|no_choice|star)":/d; /"false_failovers_per_day": null/d; /"false_failovers_per_day":/,/^ *\},$/d' "$1"; }
for options in --json '--format csv'; do
    read -ra words <<<"$options"
    ends_with 0 compare same.db "${words[@]}"
    values_of out >values
    ends_with 0 compare other.db "${words[@]}"
    values_of out | cmp - values || fail "$options has other values"
done
ends_with 0 report other.db -o other.html
inside other.html says "$differs"
inside other.html omits 'Choose algorithm' 'Settings to change' 'for 9 s'
ends_with 0 plot other.db -o other.svg
inside other.svg omits isolated

# One variant or one of its last runs is enough, and so is a text that this version rejects, or a missing plug-in.
as_released now.db one.db "$other_meaning WHERE algorithm = 'bully'"
as_released now.db last.db "UPDATE leadership SET term = term + 1 WHERE run_id = 15"
as_released now.db wrong.db "UPDATE run SET scenario_text = scenario_text || 'unknown: key'"
as_released now.db plugin.db "UPDATE run SET algorithm = 'mine' WHERE algorithm = 'bully'"
for db in one.db last.db wrong.db plugin.db; do
    ends_with 0 compare $db
    says 'No choice: some stored runs' 'version 0.14.0 stored it'
done
says 'from --plugin or --program'

# With its program, such a run repeats.
program=(--program "python3 $root/analysis/program/examples/my_lease.py")
ends_with 0,1 sweep s.yaml "${program[@]}" --set workload.guard=none --vary algorithm=my_lease,raft --runs 2 --db program.db --quiet
as_released program.db old-program.db
ends_with 0 compare old-program.db
says 'cannot be repeated'
ends_with 0 compare old-program.db "${program[@]}"
omits 'cannot be repeated' 'Repeated now'

# The advice of `tune` is a choice, too.
cat "$root/tests/data/databases/0.14.0/tuned.db" >tuned.db
advice=$(sqlite3 tuned.db 'SELECT substr(sentence, 1, 30) FROM tune_advice')
sqlite3 tuned.db 'UPDATE leadership SET term = term + 1'
ends_with 0 compare tuned.db
says 'differs from the stored run'
! grep -qF "${advice:?}" out || fail 'the advice is still given'

# ---- --against compares the rows, but between versions a gain may come from another meaning ----

ends_with 0 sweep s.yaml --runs 20 --db slow.db --quiet
ends_with 0 sweep s.yaml --runs 20 --set failure_timeout=300ms --db fast.db --quiet
as_released slow.db slow-same.db
as_released slow.db slow-other.db "UPDATE leadership SET term = term + 1"
as_released fast.db fast-same.db
as_released fast.db fast-other.db "UPDATE leadership SET term = term + 1"
ends_with 0 compare slow.db --against fast-same.db --metric messages --json
is 'variants[0].figures[0].result' better
is 'variants[0].changes[0].key' failure_timeout
ends_with 0 compare slow.db --against fast-other.db --metric messages --json
is 'variants[0].figures[0].reason' 'the versions may read the scenario differently'
is 'variants[0].changes' ''
is 'variants[0].difference' '' # the price of a leader change is unknown, and not the default
ends_with 0 compare slow-same.db --against fast-other.db --metric messages --json
is 'variants[0].figures[0].result' better
ends_with 1 compare fast.db --against slow-other.db --metric messages
says "slow-other.db: Repeated now, $differs"
