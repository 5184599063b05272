#!/usr/bin/env bash
# timeout_law.sh CONCLAVE: the chosen timeout stays with other seeds, runs and durations, and is the shortest one of the grid
# that `tune` accepts with the same settings.
source "$(dirname "$0")/../library"
needs sqlite3
cd "$work"

grid=(500ms 1000ms 2000ms 3000ms 5000ms 8000ms 15000ms)
models=('algorithm: raft\nraft: {pre_vote: true, check_quorum: true}' 'algorithm: lease\nworkload: {interval: 2s, guard: fencing}')
stalls=('{pause: all, every: "exponential(20m)", for: "lognormal(200ms, 0.6)"}' '{pause: all, every: "exponential(6h)", for: 1s..2.5s}'
    '{isolate: all, every: "exponential(1h)", for: "exponential(300ms)"}' '{pause: all, together: true, every: 10m..20m, for: 100ms..900ms}')
cases=('0 0')
if is_large_sample; then cases=('0 0' '0 1' '0 2' '0 3' '1 0' '1 1' '1 2' '1 3'); fi

for case in "${cases[@]}"; do
    read -r model stall <<<"$case"
    printf '%b\nduration: 3m\ncluster: {nodes: 3}\nhiccups: [%s]\nfaults: [{at: 40s..50s, for: 1m, crash: leader}]\n' \
        "${models[model]}" "${stalls[stall]}" >s.yaml
    chosen=''
    for options in '--runs 2' '--seeds 501..540' '--runs 5 --set duration=1h'; do
        read -ra words <<<"$options"
        ends_with 0 sweep s.yaml --vary "failure_timeout=$(IFS=,; echo "${grid[*]}")" "${words[@]}" --replace --json
        chosen=${chosen:-$(json choice)}
        [ -n "$chosen" ] || fail "no choice in case $case"
        is choice "$chosen"
    done
    # The narrow range leaves `tune` no other timeout to try, so it only tests the present one.
    accepted=none
    for timeout in "${grid[@]}"; do
        ends_with 0 tune s.yaml --set "failure_timeout=$timeout" --vary "failure_timeout=$timeout..$((${timeout%ms} + 1))ms" --json
        holds "j ->> '\$.candidates[0].now' AND j ->> '\$.candidates[0].false_failovers_per_day.value' >= 0"
        if [ "$(json 'candidates[0].allowed')" = 1 ] && [ "$(json ruling)" != cannot_tell ]; then accepted=$timeout; break; fi
    done
    [ "$chosen" = "failure_timeout=$accepted" ] || fail "case $case: \`sweep\` chooses $chosen, but \`tune\` accepts $accepted first"
    echo "case $case: $chosen"
done
