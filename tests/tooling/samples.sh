#!/usr/bin/env bash
# The release takes samples, which reach every group. With --full, it takes none.
source "$(dirname "$0")/../library"
cd "$root"
source tests/checks/sample

# --full changes the commands of the parts, but not the parts.
./bootstrap release --list >"$work/sampled"
./bootstrap release --full --list >"$work/full"
./bootstrap release --list --full | cmp - "$work/full"
diff <(cut -d: -f1 "$work/sampled") <(cut -d: -f1 "$work/full")
grep -qx 'valgrind: ./bootstrap valgrind --sample' "$work/sampled" || fail "the release takes no sample for valgrind"
! grep -e --sample "$work/full" || fail "--full takes a sample"
grep -q '^gcc-sanitizers: .*ci|release' "$work/full" || fail "--full leaves out slow tests"
for check in $(grep -oP 'bootstrap \K\w+(?=.* --sample)' "$work/sampled"); do
    [[ $(./bootstrap "$check" --help) == *--sample* ]] || fail "\`./bootstrap $check' has no option --sample"
done

# A sample has the same share of each large group, and one item of each small group. Other versions take other items.
{ printf 'large l%s\n' {1..30} && printf 'small s%s\n' 1 2 && echo lone one; } >"$work/items"
chosen=$(sample 10 <"$work/items")
[[ ${chosen//$'\n'/ } =~ ^(l[0-9]+\ ){3}s[12]\ one$ ]] || fail "a wrong sample: $chosen"
[ "$(sample 10 <"$work/items")" = "$chosen" ] || fail "the sample changes from run to run"
sample 1 <"$work/items" | cmp - <(cut -d' ' -f2 "$work/items")
for minor in {1..9}; do
    (cd "$work" && echo "project(conclave VERSION 0.$minor.0" >CMakeLists.txt && sample 10 <items)
done | sort -u >"$work/reached"
[ "$(wc -l <"$work/reached")" -gt 10 ] || fail "other versions take the same sample"
