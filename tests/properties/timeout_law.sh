#!/usr/bin/env bash
# timeout_law.sh CONCLAVE: the chosen timeout stays with other seeds, runs and durations, and is the shortest one of the grid
# that `tune` accepts with the same settings. --vary, named variants, `tune`, an objective and `--against` agree about it.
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

# ---- On drawn scenarios, all commands agree about each timeout ----
networks=('cluster: {nodes: 3}' 'cluster: {nodes: 3}\nnetwork: {transport: tcp, latency: 5ms..10ms, loss: 2%}'
    'cluster: {nodes: 3, regions: {a: [n1, store], b: [n2], c: [n3]}}\nnetwork: {transport: tcp, latency: 1ms,
    links: [{between: [a, b], latency: 20ms..25ms, loss: 0.5%}, {between: [c, [a, b]], latency: 60ms..70ms, loss: 1%}]}')
grid=(500 1000 2000 4000 8000 15000)
draw() { state=$(((state * 1103515245 + 12345) % 2147483648)); drawn=$((state / 65536 % $1)); }
seeds=(2)
if is_large_sample; then seeds=({1..12}); fi

for seed in "${seeds[@]}"; do
    state=$((seed * 7919))
    draw 2 && model=${models[drawn]}
    draw 3 && network=${networks[drawn]}
    draw 3 && stall=${stalls[drawn]}
    printf '%b\n%b\nduration: 3m\nruns: 20\nhiccups: [%s]\nfaults: [{at: 80s..90s, for: 1m, crash: leader}]\n' "$model" "$network" "$stall" >s.yaml
    [[ $model == *lease* ]] || sed -i 's/, store\]/]/' s.yaml

    ends_with 0 sweep s.yaml --vary "failure_timeout=$(printf '%sms,' "${grid[@]}" | sed 's/,$//')" --replace --json
    choice=$(json choice) shorter='' before='' variants=''
    for timeout in "${grid[@]}"; do
        variants+="{name: t$timeout, set: {failure_timeout: ${timeout}ms}}, "
        [ "$choice" != "failure_timeout=${timeout}ms" ] || { chosen=$timeout shorter=$before; }
        before=$timeout
        echo "{extends: s.yaml, failure_timeout: ${timeout}ms}" >"$timeout.yaml"
    done
    [ -n "$shorter" ] || fail "seed $seed: no timeout of the grid is too short"
    # Near the limit, an objective is undecided, and `--against` sees no clear change.
    is_clear=$(query "SELECT min(abs(ln(30 * max(value ->> '\$.false_failovers_per_day.value', 1e-9)))) > ln(2)
        FROM answer, json_each(j, '\$.variants')")

    echo "{extends: s.yaml, variants: [${variants%, }]}" >named.yaml
    ends_with 0 sweep named.yaml --replace --json
    is choice "t$chosen"

    # `tune` also has the round values between those of the grid.
    ends_with 0 tune "$shorter.yaml" --vary "failure_timeout=${shorter}ms..15s" --json
    is ruling choose
    tuned=$(query "SELECT iif(v LIKE '%ms', 1, 1000) * CAST(v AS REAL) FROM (SELECT j ->> '\$.cures[0].settings[0].value' AS v FROM answer)")
    holds "$tuned > $shorter AND $tuned <= $chosen"

    for timeout in "$shorter" "$chosen"; do
        ends_with 0,1 run "$timeout.yaml" --set 'objectives=[false_failovers < 1/month]' --runs 1 --json
        right=passed wrong=failed
        [ "$timeout" = "$chosen" ] || right=failed wrong=passed
        holds "j ->> '\$.scenarios[0].objectives[0].verdict' <> '$wrong'"
        [ "$is_clear" = 0 ] || is 'scenarios[0].objectives[0].verdict' "$right"
    done

    ends_with 0 compare "$chosen.yaml" --against "$shorter.yaml"
    [ "$is_clear" = 0 ] || ends_with 1 compare "$shorter.yaml" --against "$chosen.yaml"
    ends_with 1 compare 15000.yaml --against "$chosen.yaml"
    echo "seed $seed: $chosen ms; tune: $tuned ms"
done
