#!/usr/bin/env bash
# recount.sh CONCLAVE: the headline metrics equal those that a second program computes from the traces.
source "$(dirname "$0")/../library"
needs python3
report=$(python3 -B "$root/tests/properties/recount.py" "$conclave" 1..180) || fail "$report"
echo "$report"
[[ $report != *"never applied"* ]] || fail "the sample must make each comparison"
