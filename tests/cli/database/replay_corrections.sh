#!/usr/bin/env bash
# replay_corrections.sh CONCLAVE: `replay` tells corrected results from other differences.
source "$(dirname "$0")/../../library"
cd "$work"
echo '{algorithm: kafka_controller, cluster: {nodes: 5}, duration: 12s}' >calm.yaml

# Version 0.7.0 counted too few messages in the elections of this lease.
cat "$root/tests/data/databases/0.7.0/runs.db" >old.db
ends_with 0 replay old.db 7
says 'election.messages differs' 'messages from services' 'run 7 agrees'

# This run has a clock that drifted on during `settle`. The first change since 0.7.0 is not its cause.
ends_with 1 replay old.db 8
says 'as did later versions' 'version 0.12.0 changed a rule of `lease`: `settle` heals `clock_drift`'

# The other columns still count, and so do messages that were stored after their last correction.
sqlite3 old.db "UPDATE run SET version = '0.14.0' WHERE id = 1"
sqlite3 old.db 'UPDATE election SET candidates = 9 WHERE run_id = 7; UPDATE election SET messages = 999 WHERE run_id = 1'
ends_with 1 replay old.db 7
says '9 candidates'
ends_with 1 replay old.db 1
says '999 messages' 'the trace is the same'
omits 'rows of the database|steps without'

# Within one build, only an edit explains a difference.
ends_with 0 run calm.yaml --db new.db
sqlite3 new.db 'UPDATE election SET messages = 999'
ends_with 1 replay new.db 1
says 'rows of the database were changed'

ends_with 0 describe changes --all
for metric in election_rounds lost_time missed_faults reelection_time.p99; do matches "$metric.* .0\.8\.0.$"; done

# The newest version comes first, also if it has only corrected verdicts, and 0.10.0 is later than 0.9.0.
grep -oP '^  \S.* \(\K[0-9.]+(?=\)$)' "$work/out" | uniq >versions
grep -oP '^(##|\|) \K\d+\.\d+\.\d+' "$root/analysis/manual/changes.md" | uniq | sort -Vr | cmp - versions || fail "the versions are: $(xargs <versions)"

# Each version has its own page, and these pages together have all entries.
entries() { grep '^  ' "$work/out"; }
entries >all
for version in $(<versions); do
    ends_with 0 describe changes "$version" --json
    holds "(SELECT group_concat(DISTINCT value ->> 'version') FROM json_each(j, '\$.list')) = '$version'"
    ends_with 0 describe changes "$version"
    entries >"of-$version"
    cat "of-$version" >>together
done
cmp all together || fail "the pages of the versions differ from --all"

# Without a version, the text has the newest one, and names the others.
ends_with 0 describe changes
entries | cmp - "of-$(head -1 versions)" || fail "the page is not that of the newest version"
says 0.2.0
ends_with 2 describe changes 0.12
says 0.12.0
ends_with 2 describe raft 0.12.0

# Every release that changed a verdict says so. All since 0.3.0 did.
ends_with 0 describe changes --json
for version in $(grep -vx '0\.2\.0' versions); do
    holds "EXISTS (SELECT 1 FROM json_tree(j) WHERE type = 'object' AND value ->> 'version' = '$version' AND value ->> 'commands' NOTNULL)"
done
