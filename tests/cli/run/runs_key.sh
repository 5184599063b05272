#!/usr/bin/env bash
# runs_key.sh CONCLAVE: `runs:` counts the seeds from `seed` on, and commands for one run keep their seed.
source "$(dirname "$0")/../../library"
cd "$work"

scenario() { printf '%s\n' 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 2s' 'faults: [{at: 1s, crash: leader}]' "$@"; }
mkdir suite
scenario 'runs: 7' 'seed: 9' >suite/a.yaml
scenario 'runs: auto' 'objectives: [failover_time.p50 < 1s]' >suite/b.yaml
scenario >suite/c.yaml

# ---- run ----
ends_with 0 run suite/a.yaml --seeds 9..15 --json && mv out asked.json
ends_with 0 run suite/a.yaml --json --db a.db && cmp out asked.json
ends_with 0 run - --json <suite/a.yaml && is 'scenarios[0].runs' 7
ends_with 0 run suite --json && is 'scenarios[0].runs' 7 && is 'scenarios[1].runs' 256 && is 'scenarios[2].runs' 1
ends_with 1 run suite --runs 2 --json && is 'scenarios[0].runs' 2 && is 'scenarios[1].runs' 2
ends_with 0 run suite --seed 3 --json && is 'scenarios[0].runs' 1 && is 'scenarios[1].runs' 1
ends_with 0 run suite/c.yaml --set runs=3 --json && is 'scenarios[0].runs' 3

# ---- One run ----
ends_with 0 run suite/a.yaml --seed 4 --json && is seed 4
ends_with 0 run suite/a.yaml --set seed=5 --set runs=null --json && is seed 5
ends_with 0 run suite/a.yaml --trace trace.txt --json && is seed 9
ends_with 0 run suite/a.yaml --set runs=null --json && is seed 9
ends_with 0 run a.db 3 --json && is seed 11
ends_with 0 shrink suite/a.yaml --for 'elections > 0' -o ticket.yaml && inside ticket.yaml omits '^runs:'

# ---- sweep ----
ends_with 0 sweep suite/a.yaml --db 1.db --json && is runs 7
ends_with 0 sweep suite/a.yaml --db 2.db --json --seeds 4..5 && is runs 2
ends_with 0 sweep suite/b.yaml --db 3.db --json && is runs 256
ends_with 0 sweep suite/a.yaml --db 4.db --json --shard 0/2 && is runs 4
ends_with 0 sweep suite/b.yaml --db 5.db --json --shard 0/2 && is runs 50 && says 'ignores `runs: auto`'
ends_with 0 sweep suite/b.yaml --db 6.db --json --until 'failover_time.mean ± 50%' && is runs 100 && says 'ignores `runs: auto`'
ends_with 0 sweep suite/a.yaml --db 7.db --json --vary runs=2,3 && is runs 6

# ---- The runs begin at `seed`, and --runs begins at 1 ----
stores_seeds() { # FIRST..LAST COMMAND...
    rm -f seeds.db
    ends_with 0 "${@:2}" --db seeds.db
    [ "$(sqlite3 seeds.db "SELECT min(seed) || '..' || max(seed) FROM run")" = "$1" ] || fail "expected the seeds $1"
}
for command in run sweep; do
    stores_seeds 9..15 "$command" suite/a.yaml && omits 'note:'
    stores_seeds 5..11 "$command" suite/a.yaml --set seed=5 && omits 'note:'
    stores_seeds 9..9 "$command" suite/a.yaml --set runs=1
    stores_seeds 1000..1255 "$command" suite/b.yaml --set seed=1000
    stores_seeds 1..3 "$command" suite/a.yaml --runs 3
    stores_seeds 1..256 "$command" suite/b.yaml --set seed=1000 --runs auto
    stores_seeds 1..3 "$command" suite/c.yaml --set runs=3
done
stores_seeds 1..100 sweep suite/a.yaml --set runs=null
scenario 'runs: 2' 'seed: 20' >later.yaml
stores_seeds 9..15 sweep later.yaml suite/a.yaml && says 'differ in `seed`'
ends_with 0 check suite/a.yaml && omits 'note'

# ---- Mistakes ----
ends_with 0 check suite/a.yaml --set seed=18446744073709551609
refuses 'at most 18446744073709551609' check suite/a.yaml --set seed=18446744073709551610
for wrong in 0 -1 Auto '[1]' 1.5; do refuses 'runs' run suite/c.yaml --set "runs=$wrong"; done
scenario 'draw: {runs: [1, 2]}' >drawn.yaml
refuses 'cannot be drawn' check drawn.yaml
ends_with 0 init - && matches '^# runs: auto'
