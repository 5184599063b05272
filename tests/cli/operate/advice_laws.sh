#!/usr/bin/env bash
# advice_laws.sh CONCLAVE: the laws of the advice hold for one scenario of each system, and each law applies to some of them.
source "$(dirname "$0")/../../library"
needs python3
report=$(python3 -B "$root/tests/properties/advice.py" "$conclave" 1..21) || fail "$report"
echo "$report"
[[ $report != *"never applied"* ]] || fail "the sample must test each law"
