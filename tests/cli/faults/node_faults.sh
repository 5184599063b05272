#!/usr/bin/env bash
# node_faults.sh CONCLAVE: each scenario of node_faults/ states the right result of faults that meet, or that miss.
cases=$(cd "$(dirname "$0")/node_faults" && pwd)
source "$(dirname "$0")/../../library"
cd "$work"

for scenario in "$cases"/*.yaml; do
    status=0
    if grep -q 'missed_faults == [1-9]' "$scenario"; then status=1; fi # that fault was not tested
    ends_with "$status" run "$scenario" --json
    holds "NOT EXISTS (SELECT 1 FROM json_each(j, '\$.expectations') WHERE value ->> 'outcome' != 'passed')"
done

ends_with 0 check "$cases/duplicate-tcp.yaml"
says 'has no effect'
