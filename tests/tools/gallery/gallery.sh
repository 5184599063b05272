#!/usr/bin/env bash
# gallery.sh CONCLAVE: makes the pictures and claims of results/ again, and compares every byte.
# gnuplot's pictures are compared only if its version is the one that drew them.
source "$(dirname "$0")/../../library"
export CONCLAVE=$conclave
cd "$root"
drawn_with="gnuplot 5.4 patchlevel 4"
results/make "$work" > "$work/log" 2>&1 || { cat "$work/log"; exit 1; }
results/make-claims "$work" > "$work/log" 2>&1 || { cat "$work/log"; exit 1; }
cmp "$work/claims.md" results/claims.md
diff -r "$work/claims" results/claims
results/make-equal-timeouts "$work" > "$work/table" 2> "$work/log" || { cat "$work/log"; exit 1; }
grep -A 7 '^| five nodes, no loss |' results/README.md | diff - "$work/table"
results/make-rankings "$work" > "$work/log" 2>&1 || { cat "$work/log"; exit 1; }
for made in "$work"/*.svg "$work"/*.csv; do
    name=${made##*/}
    if [ "$name" = timeline.svg ] || [ "${name##*.}" = csv ] || [ "$(gnuplot --version)" = "$drawn_with" ]; then
        cmp "$made" "results/$name"
    else
        echo "$name: drawn by $(gnuplot --version), not compared"
    fi
done
awk -f tests/tools/gallery/table.awk results/compare-all{,-fenced}.csv results/README.md || fail "the table of results/README.md is not that of compare-all"
echo "the gallery is what the program makes"
