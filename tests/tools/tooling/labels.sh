#!/usr/bin/env bash
# labels.sh CONCLAVE: each test has one label and a time limit, and tests/labels names only tests.
source "$(dirname "$0")/../../library"
mkdir "$work/tests" # ctest writes its logs beside this file
cp "${conclave%/*}/tests/CTestTestfile.cmake" "$work/tests"
ctest --test-dir "$work/tests" --show-only=json-v1 >"$work/out"

property() { echo "(SELECT p.value -> 'value' FROM json_each(t.value, '\$.properties') AS p WHERE p.value ->> 'name' = '$1')"; }
query "SELECT t.value ->> 'name', $(property LABELS), $(property TIMEOUT) FROM answer, json_each(j, '\$.tests') AS t" >"$work/rows"
! grep -vE '^\w+\|\["(quick|ci|release|explore)"\]\|[1-9]' "$work/rows" || fail "these tests lack their one label or their limit" /dev/null

while read -r label names; do
    for name in $names; do
        row="$name|[\"$label\"]|"
        [ "$label" != large ] || row="${name}_large|[\"explore\"]|"
        grep -qF "$row" "$work/rows" || fail "tests/labels has \`$label $name', but there is no such test" /dev/null
    done
done < <(grep '^[a-z]' "$root/tests/labels")

# No large sample is out of the reach of `explore`.
cd "$root/tests"
for file in $(grep -rlE --include='*.sh' --include='*.c' --exclude-dir=tooling 'is_large_sample|sample_size\(|sample_step\(' .); do
    folder=$(basename "${file%/*}") name=$(basename "$file" .sh)
    grep -qE "^($folder|${folder}_unit|$name|${folder}_$name)_large\|" "$work/rows" || fail "tests/labels lacks the large sample of $file" /dev/null
done
