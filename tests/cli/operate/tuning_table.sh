#!/usr/bin/env bash
# tuning_table.sh CONCLAVE: makes a row of results/tuning.md again, and compares it. The other rows take longer.
source "$(dirname "$0")/../../library"
export CONCLAVE=$conclave
cd "$root"
sed 's/^\(| \*\*keepalived\*\*<br>\).*/\1 old |/' results/tuning.md >"$work/tuning.md"
! cmp -s "$work/tuning.md" results/tuning.md || fail "results/tuning.md has no row for keepalived"
results/make-tuning "$work/tuning.md" keepalived
cmp "$work/tuning.md" results/tuning.md
for name in $(system_names); do
    grep -qF "| **$name**<br>" results/tuning.md || fail "results/tuning.md has no row for $name"
done
status=0
results/make-tuning "$work/tuning.md" etcdd 2>"$work/err" || status=$?
if [ $status != 2 ] || ! grep -q "unknown system etcdd" "$work/err"; then fail "make-tuning accepts an unknown system"; fi
echo "the table of settings is what the program makes"
