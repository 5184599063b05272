#!/usr/bin/env bash
# against_variants.sh CONCLAVE: `compare --against` compares each variant with its own old version.
source "$(dirname "$0")/../../library"
source "$(dirname "$0")/helpers/suites"
needs git
mkdir "$work/r" && cd "$work/r"
export GIT_CONFIG_GLOBAL=/dev/null GIT_CEILING_DIRECTORIES=$work
mkdir tests && git init -q -b main && base 150ms..300ms

variants() { # each argument is 'NAME SETTINGS'
    local variant lines=()
    for variant; do lines+=("  - {name: ${variant%% *}, set: {${variant#* }}}"); done
    test_file crash.yaml variants: "${lines[@]}"
}
judged() { suite "$1" "$2" tests --against HEAD --runs 20 "${@:3}"; }
only_worse() {
    ends_with 1 compare tests --against HEAD --runs 20 && matches "^crash.yaml \[$1\] .* WORSE$"
    [ "$(grep -c 'WORSE$' "$work/out")" = 1 ] || fail "only $1 should be worse"
}
five='cluster.nodes: 5' seven='cluster.nodes: 7' slow='raft.election_timeout: 600ms..1200ms'

# ---- A renamed variant keeps its old version ----
variants "five $five" && commit
variants "large $five, $slow"
only_worse large && says 'crash.yaml [large] was crash.yaml [five]'
judged 1 worse/compared --variant large && is removed '[]'
variants "large $slow"
only_worse large
variants "large $five"
judged 0 passed/unchanged && is removed '[]'
# Among several, their own settings decide.
variants "seven $seven" "large $five, $slow, raft.heartbeat_interval: 40ms"
only_worse large
variants "five $five" "seven $seven" && commit
variants "huge $seven, $slow" "large $five, network.loss: 0%"
only_worse huge
variants "huge $seven" "large $five" "patient $five, $slow"
judged 0 passed/compared && is removed '[]'

# ---- An added or a deleted variant passes ----
variants "five $five" "seven $seven" "patient $slow"
judged 0 passed/compared
variants "large $five"
judged 0 passed/unchanged && is removed '["crash.yaml [seven]"]'

# ---- Conclave does not guess which variant is the renamed one ----
variants "seven $seven" "large $five, $slow" "lossy $five, network.loss: 0%"
judged 2 wrong/ && says '`five`' '`large`' '`lossy`'
judged 0 passed/unchanged --variant seven
variants "short duration: 3s" "long duration: 5s" && commit
variants "5s duration: 5s" "3s duration: 3s"
judged 0 passed/unchanged

# ---- The file's own settings can become a variant, and back ----
test_file crash.yaml && commit && sed -i /^algorithm/d base.yaml
variants 'raft algorithm: raft' 'also-raft algorithm: raft, cluster.nodes: 5'
judged 0 passed/compared
variants "raft algorithm: raft, $slow"
only_worse raft
variants 'raft algorithm: raft' && commit && base 600ms..1200ms && test_file crash.yaml
judged 1 worse/compared

# ---- Each old variant gets the faults of its own new version ----
pause() { echo "faults: [{at: 1s, for: $1, pause: leader}]"; }
base 150ms..300ms && variants "pause $(pause 50ms)" "other $(pause 60ms)" && commit
variants "pause $(pause 100ms)" "other $(pause 120ms)"
judged 0 passed/compared
judged 0 passed/compared --set network.loss=0% && is 'files[0].comparison.variants[1].difference' ''
judged 1 worse/compared --set raft.election_timeout=60ms..80ms --set raft.heartbeat_interval=10ms
variants "longer $(pause 100ms)" "other $(pause 60ms)"
judged 0 passed/compared --set network.loss=0%
# A variant that loses its fault excuses no other, and is not excused.
variants "pause $(pause 100ms)" 'other faults: []'
judged 1 undecided/compared --set network.loss=0% && is 'files[0].comparison.variants[1].difference' ''

echo 'each variant is compared with its old version'
