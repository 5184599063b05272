#!/usr/bin/env bash
# handovers.sh CONCLAVE: transfers, stops and failovers obey their laws in all algorithms, and each law applies to some.
source "$(dirname "$0")/../library"
needs python3
report=$(python3 -B "$root/tests/properties/handovers.py" "$conclave" 1..5) || fail "$report"
echo "$report"
[[ $report != *"never applied"* ]] || fail "the sample must test each law"
