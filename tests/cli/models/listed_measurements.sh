#!/usr/bin/env bash
# listed_measurements.sh CONCLAVE: measures every algorithm again, and compares the result with `list
# algorithms`.
source "$(dirname "$0")/../../library"
export CONCLAVE=$conclave
cd "$root"

# The file can also have algorithms of optional components, which this program lacks.
stored() { head -1 results/algorithms.csv && for name in "$@"; do grep "^$name," results/algorithms.csv; done; }
"$CONCLAVE" list algorithms > "$work/list"
mapfile -t names < <(algorithms_with_failover)
[ "${#names[@]}" -ge 21 ] || fail "algorithms are missing"
for name in "${names[@]}"; do
    [ "$(grep -c "^$name," results/algorithms.csv)" = 1 ] || fail "$name: not one line in results/algorithms.csv; run results/make-algorithms"
done
stored "${names[@]}" > "$work/now.csv"

# The sample is every fifth algorithm.
is_large_sample || mapfile -t names < <(printf '%s\n' "${names[@]}" | sed -n '4~5p')
results/make-algorithms "$work/measured.csv" "${names[@]}"
stored "${names[@]}" | diff - "$work/measured.csv" || fail "results/algorithms.csv (<) is not what the program does (>); run results/make-algorithms"

sed 1d "$work/now.csv" | while IFS=, read -r name _ five _ _ complexity failover; do
    [ -n "$failover" ] || fail "$name: no leader within hours after a crash"
    line=$(grep "^  $name " "$work/list") || fail "$name: not listed"
    [ "$complexity" = 0 ] || grep -qF "O($complexity) $(printf '%.4g' "$five")" <<< "$line" || fail "$name: listed with other messages: $line"
done
inside "$work/list" says 'messages: O(n log n) in the worst order' 'messages: O(n^2) in the worst order'
[ "$(wc -L < "$work/list")" -le 100 ] || fail "list is wider than 100 columns"
# Each algorithm names its origin, and the text fits into the column.
"$CONCLAVE" list algorithms --json > "$work/list.json"
[ "$(grep -c '"origin": "[^"]\{3,27\}"' "$work/list.json")" = "$(grep -c '"holds_one_election"' "$work/list.json")" ] || fail "an origin is missing or too long"
for name in $(cut -d, -f1 "$work/now.csv" | sed 1d); do
    [ ! -e "algorithms/$name.c" ] || grep -qE "\.origin = " "algorithms/$name.c" || fail "$name: no .origin"
done
# Without a failover, there is nothing to measure.
ends_with 0 list algorithms --json
holds "(SELECT count(*) > 0 AND count(value ->> 'failover_s') = 0 FROM json_each(j, '\$.algorithms') WHERE value ->> 'holds_one_election')"
echo "every algorithm is listed with what is measured"
