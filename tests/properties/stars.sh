#!/usr/bin/env bash
# stars.sh CONCLAVE: the marks and the headline of a grid follow from its numbers.
source "$(dirname "$0")/../library"
needs python3
export LC_ALL=C.UTF-8
cd "$work"

cat >crash.yaml <<'END'
algorithm: raft
cluster: {nodes: 5}
duration: 40s
failure_timeout: 1s
faults:
  - {at: 12s..14s, for: 10s, wait_for_leader: true, crash: leader}
END
python3 -B "$root/tests/properties/stars.py" "$conclave" 12

# Split brain at one timeout leaves the others without a star.
ends_with 0 sweep crash.yaml --vary failure_timeout=150ms,2s --vary network.loss=0%,20% --runs 10 --db lone.db \
    --set network.transport=tcp --set workload.guard=none
matches '^  failure_timeout=150ms .*!$' '^No choice: every variant is unsafe'
omits '\*'

# A campaign that begins the first election is not missed. Each metric has its own stars, in LaTeX too.
cat >initiator.yaml <<'END'
algorithm: bully
cluster: {nodes: 8}
duration: 5s
network: {latency: 1ms}
campaigns: manual
faults:
  - {at: 1s, campaign: all}
END
ends_with 0 sweep initiator.yaml --vary algorithm=bully,ring --vary cluster.nodes=8,32 --runs 10
matches '^  ring +23\* +95\*' '^  bully +1\* +1\*' '^Next: conclave plot initiator.db -o initiator.svg$'
omits 'late'
ends_with 0 compare initiator.db --format latex
matches '^ring & .23[^&]*\*' '^bully & .1[^0-9&][^&]*\*'

# Writes to a resource go on during an isolation. A cell says how many runs had an outage.
ends_with 0 sweep six-failures --vary algorithm=raft,lease --each-fault --runs 8
runs=$(sqlite3 six-failures.db "SELECT sum(value > 0) FROM run JOIN metric ON run_id = id
    WHERE name = 'write_outage.total' AND variant = 'dc2 loses power, algorithm=raft'")
matches '^Total write outage per run' "^  dc2 loses power +[0-9.]+ m?s \($runs/8\)"
ends_with 0 compare six-failures.db --format latex
matches "^dc2 loses power & [^&]*\($runs/8\)" 'footnotesize \(k/n\)'

# LaTeX shows the metric whose stars the headline names.
ends_with 0 sweep crash.yaml --vary algorithm=raft,lease,bully --vary cluster.nodes=3..23 --runs 10 --set workload.guard=none
for db in crash.db initiator.db; do
    ends_with 0 compare "$db" --prefer availability --format latex
    matches 'multicolumn.*\{Availability'
done

# The report calls those cells best that have a star, even if it shows only some of the variants.
ends_with 0 report crash.db -o crash.html
grep 'data-label="lost time"' crash.html >rows
[ "$(wc -l <rows)" -lt 63 ] || fail "the report shows all variants"
names() { grep -oE '(raft|lease|bully), [0-9]+ nodes' | sort -u; }
for algorithm in raft lease bully; do
    [ "$(names <rows | grep -c "^$algorithm,")" -ge 3 ] || fail "the report has too few rows of $algorithm"
done
stars=$("$conclave" compare crash.db --metric availability | grep -F '*' | names | grep -Fxf <(names <rows))
best=$(grep 'data-label="availability"[^>]*class="best"' rows | names)
[ "$best" = "$stars" ] || fail "the best are $best, but the stars are at $stars"
