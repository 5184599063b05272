#!/usr/bin/env bash
# figures.sh CONCLAVE: each figure in the JSON of `run` and `compare` equals the same figure from SQL.
source "$(dirname "$0")/../library"
needs python3
seeds=1..400
is_large_sample || seeds=1..54
report=$(python3 -B "$root/tests/properties/figures.py" "$conclave" "$seeds") || fail "$report"
echo "$report"
[[ $report != *"never applied"* ]] || fail "the sample must make each comparison"
