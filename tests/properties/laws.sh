#!/usr/bin/env bash
# laws.sh CONCLAVE: the laws of measurement hold in a sample of scenarios, and each law applies to some of them.
source "$(dirname "$0")/../library"
needs python3
report=$(python3 -B "$root/tests/properties/laws.py" "$conclave" 1..300) || fail "$report"
echo "$report"
[[ $report != *"never applied"* ]] || fail "the sample must test each law"

# Rare cases: a stop during a pause, fenced holders that take turns, and a storm that begins long after its fault.
for seed in 710650 710768 711431 711440; do
    report=$(python3 -B "$root/tests/properties/laws.py" "$conclave" $seed..$seed) || fail "$report"
done
