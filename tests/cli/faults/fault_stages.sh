#!/usr/bin/env bash
# fault_stages.sh CONCLAVE: a stage ends when a later one replaces it for good.
# shellcheck source=tests/library
source "$(dirname "$0")/../../library"
cd "$work"
ends() { # KEYS SECONDS: when the faults ended
    echo "{algorithm: raft, cluster: {nodes: 3}, duration: 9s, $1}" >s.yaml
    rm -f s.db
    in_full 0 run s.yaml --db s.db --set 'expect=[messages > 0]'
    found=$(sqlite3 s.db 'SELECT end_ns / 1000000000 FROM fault ORDER BY begin_ns' | xargs)
    [ "$found" = "$2" ] || fail "$1: the faults ended at $found"
}

for kind in 'loss: 1%' 'duplicate: 1%' 'latency: 9ms'; do
    ends "settle: 60s, faults: [{at: 1s, $kind}, {at: 2s, $kind}, {at: 3s, $kind}]" '2 3 9'
    ends_with 0 check s.yaml && matches 'at 2 s .* next stage' && matches 'at 3 s .* until `settle` \('
done
ends 'faults: [{at: 1s, loss: 2%}, {at: 2s, for: 3s, loss: 1%}, {at: 3s, loss: 0%}]' '3 5 9'
ends 'steps: [{wait: 1s}, {loss: 2%}, {wait: 1s}, {loss: 1%}]' '2 9'
ends 'faults: [{at: 1s, for: 1s, crash: [n1, n2]}, {when: any starts, at: 1s, loss: 1%}]' '2 2 9'
ends 'faults: [{at: 1s, loss: 100%}, {at: 4s, loss: 0%}]' '4 9'
says 'until 4.000 s'
ends_with 0,1 why s.yaml --no-advice && says 'from 1 s to 4 s'

# A stage returns after a fault with an end, and stays beside one on other links.
ends 'faults: [{at: 1s, loss: 2%}, {at: 2s, for: 1s, loss: 1%}]' '9 3'
ends_with 0 check s.yaml && omits 'stage'
ends 'steps: [{wait: 1s}, {loss: 2%}, {wait: 1s}, {loss: 1%, as: less}, {wait: 1s}, {end: less}]' '9 3'
ends 'faults: [{at: 1s, loss: 2%}, {at: 2s, loss: 1%, from: n1, to: n2}]' '9 9'
ends_with 0 check s.yaml && omits 'next stage'
