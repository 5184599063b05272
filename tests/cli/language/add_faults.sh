#!/usr/bin/env bash
# add_faults.sh CONCLAVE: `add_faults` appends to the faults of a base, and `faults` replaces them.
source "$(dirname "$0")/../../library"
cd "$work"

write() { printf '%s\n' "${@:2}" >"$1"; }
crash='{at: 1s, crash: leader}' pause='{at: 3s, for: 1s, pause: leader}' cut='{at: 5s, for: 1s, isolate: leader}'
write plain.yaml 'algorithm: raft' 'cluster: {nodes: 5}' 'duration: 8s'
# runs_like FAULTS ARGUMENT…: the run is that of a file with these faults, and it can be repeated from a database.
runs_like() {
    local hash
    ends_with 0 run plain.yaml --set "faults=[$1]" --json && hash=$(json trace_hash)
    rm -f r.db
    ends_with 0 run "${@:2}" --json --db r.db && is trace_hash "$hash"
    ends_with 0 replay r.db 1
}
write base.yaml 'extends: plain.yaml' "faults: [$crash]"
write more.yaml 'extends: base.yaml' "add_faults: [$pause]"

# ---- Each file adds to what is below it ----
runs_like "$crash, $pause" more.yaml
write chain.yaml 'extends: more.yaml' "add_faults: [$cut]"
runs_like "$crash, $pause, $cut" chain.yaml
write other.yaml 'extends: base.yaml' "add_faults: [$cut]"
write both.yaml 'extends: [more.yaml, other.yaml]'
runs_like "$crash, $pause, $cut" both.yaml
write own.yaml 'extends: base.yaml' "add_faults: [$cut]" "faults: [$pause]"
runs_like "$pause, $cut" own.yaml
write nothing.yaml 'extends: base.yaml' 'add_faults:'
runs_like "$crash" nothing.yaml
write alone.yaml "$(cat plain.yaml)" "add_faults: [$pause]"
runs_like "$pause" alone.yaml
runs_like "$crash, $pause" alone.yaml --set extends=base.yaml

# ---- Variants and --set add, too, and number the entries of the whole list ----
write variants.yaml 'extends: base.yaml' "variants: [{name: v, set: {add_faults: [$pause]}}]"
runs_like "$crash, $pause, $cut" variants.yaml --variant v --set "add_faults=[$cut]"
runs_like "$crash, ${pause/3s/4s}" more.yaml --set faults.1.at=4s
runs_like "$crash, ${pause/3s/4s}" variants.yaml --variant v --set faults.1.at=4s
write both_keys.yaml 'extends: base.yaml' "variants: [{name: v, set: {add_faults: [$cut], faults: [$pause]}}]"
runs_like "$pause, $cut" both_keys.yaml --variant v
runs_like "$cut" more.yaml --set "faults=[$cut]"
refuses 'faults.N' run more.yaml --set add_faults.0.at=4s
ends_with 0 sweep base.yaml --runs 2 --vary "add_faults=[$pause],[$cut]" --db varied.db
[ "$(sqlite3 varied.db 'SELECT count(DISTINCT variant) FROM run')" = 2 ] || fail 'not two variants'
ends_with 0 sweep more.yaml --runs 1 --each-fault && says crash pause
ends_with 0 why more.yaml --election 3 && says 'faults.1'
ends_with 0 shrink more.yaml --for 'false_failovers > 0' -o small.yaml --quiet
inside small.yaml says 'pause' && inside small.yaml omits add_faults

# ---- A variant that adds to drawn faults stays one variant ----
for draw in 'faults.0.at: [1s, 2s]' "faults: [[$crash], [${crash/1s/2s}]]"; do
    write drawn.yaml 'extends: base.yaml' "draw: {$draw}" "variants: [{name: v, set: {add_faults: [$pause]}}]"
    rm -f drawn.db
    ends_with 0 sweep drawn.yaml --runs 6 --db drawn.db --quiet
    [ "$(sqlite3 drawn.db 'SELECT count(DISTINCT parameters) FROM run')" = 2 ] || fail 'not both values were drawn'
    ends_with 0 compare drawn.db --format csv && omits 'crash: leader'
    ends_with 0 replay drawn.db 6
    ends_with 0 sweep drawn.yaml --runs 8 --db drawn.db --resume --quiet
done

# ---- `check` lists what `faults` has replaced, and that is no warning ----
write less.yaml 'extends: more.yaml' "faults: [$cut]"
ends_with 0 check less.yaml --strict && matches 'replaced +\{at: 1s, crash: leader\} of base.yaml:2' 'pause: leader\} of more.yaml:2'
ends_with 0 check more.yaml && omits replaced && matches 'faults.0 +base.yaml:2' 'faults.1 +more.yaml:2'
ends_with 0 check more.yaml --set faults.0.at=2s && omits replaced
ends_with 0 check base.yaml && omits replaced

# ---- Errors ----
for guess in faults+ +faults extra_faults more_faults add_fault; do
    write guess.yaml 'extends: base.yaml' "$guess: [$pause]"
    refuses '`add_faults' check guess.yaml
done
write wrong.yaml 'extends: base.yaml' "add_faults: $pause"
refuses 'wrong.yaml:2:13' check wrong.yaml
write wrong.yaml 'extends: base.yaml' 'add_faults: [{at: 1s, crash: n9}]'
refuses 'wrong.yaml:2:30' check wrong.yaml
write wrong.yaml 'extends: base.yaml' 'faults: none' "add_faults: [$pause]"
refuses 'wrong.yaml:2:9' check wrong.yaml
