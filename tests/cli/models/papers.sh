#!/usr/bin/env bash
# papers.sh CONCLAVE: the quick checks of results/papers: three ranges of figure 16 in the Raft
# paper, and the order of the variants in Raft Refloated. There are fewer runs than for the pages,
# so the tolerances are wider.
# shellcheck disable=SC2034 # library.sh and gates.sh read these variables
source "$(dirname "$0")/../../library"
cd "$root"
. results/papers/library.sh
. results/papers/gates.sh
page=papers
checks=$work/checks
for range in 150-300 50-100 12-24; do f16 "$range" 600; done
refloated_order 500
# Wrong figures must fail.
(checks=$work/wrong; check WRONG "a wrong figure" 100 6% 107 ms 2>/dev/null; check WRONG "no figure" 100 6% "" ms 2>/dev/null)
[ "$(grep -c 'FAIL$' "$work/wrong")" = 2 ] || fail "a wrong figure passes"
(checks=$work/wrong; check WRONG "another text" flaps exact recovers 2>/dev/null; check WRONG "too few" 3 least 2.9 2>/dev/null)
[ "$(grep -c 'FAIL$' "$work/wrong")" = 4 ] || fail "a wrong figure passes"
# Text must fail, too, if it uses a figure that was not measured, or if it leaves out a measured
# one.
printf 'the mean is {mean} ms\n' >"$work/template"
: >"$work/told"
! fill "$work/template" "$work/told" >/dev/null 2>&1 || fail "prose with a figure that nobody told passes"
tell mean 35
[ "$(fill "$work/template" "$work/told")" = 'the mean is 35 ms' ] || fail "a figure is not told"
tell median 30
! fill "$work/template" "$work/told" >/dev/null 2>&1 || fail "a figure that no sentence uses passes"
fill results/papers/README.md.in results/papers/values/*.txt | diff - results/papers/README.md \
    || fail "results/papers/README.md is out of date; run results/papers/make --text"
# No check stands on a page twice. A label like "the same: at healing" belongs to the check above it.
for file in results/papers/checks/*.psv; do
    twice=$(grep -v '|the same' "$file" | sort | uniq -d)
    [ -z "$twice" ] || fail "$file has a check twice: $twice"
done
# Some results have a test or a story instead of a page. These tests must exist.
while IFS='|' read -r id _ _ test; do
    [ -f "$test" ] || grep -rq "^Test(${test%/*}, ${test#*/})" tests || fail "$id: there is no test $test"
done <results/papers/held-by-tests.psv
# The distance between the distribution of four numbers and the uniform distribution.
printf '0.1\n0.2\n0.3\n0.9\n' >"$work/sample"
[ "$(distance "$work/sample" x)" = 0.45000 ] || fail "the distance of distributions is wrong"
cat "$checks"
! grep -q 'FAIL$' "$checks"
