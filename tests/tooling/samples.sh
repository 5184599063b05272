#!/usr/bin/env bash
# The release takes samples, which reach every group. With --full, it takes none.
source "$(dirname "$0")/../library"
cd "$root"
source tests/checks/sample

./bootstrap release --list --reading sim/engine/world.c >"$work/sampled"
./bootstrap release --full --list >"$work/full"
./bootstrap release --list --full | cmp - "$work/full"
grep -qx 'mutants: ./bootstrap mutants --sample' "$work/sampled" || fail "the release takes no sample of the mutants"
! grep -e --sample "$work/full" || fail "--full takes a sample"
grep -q '^slow-sanitizers: .* -L release$' "$work/full" || fail "--full leaves out slow tests"
for check in $(grep -oP 'bootstrap \K\w+(?=.* --sample)' "$work/sampled"); do
    [[ $(./bootstrap "$check" --help) == *--sample* ]] || fail "\`./bootstrap $check' has no option --sample"
done

# A misspelt name would leave a part without its files.
part() { for name in $3; do [ -e "${name#!}" ] || fail "the part $1 is about $name, which does not exist" /dev/null; done; }
slow_part() { part "$@"; }
tests_in() { :; }
sample='' no_large='' in_debian='' source tests/checks/release_parts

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
