#!/usr/bin/env bash
# node_faults.sh CONCLAVE: each scenario of node_faults/ states the right result of faults that meet, or that miss.
cases=$(cd "$(dirname "$0")/node_faults" && pwd)
source "$(dirname "$0")/../../library"
cd "$work"

for scenario in "$cases"/*.yaml; do
    ends_with 0 run "$scenario"
done

ends_with 0 check "$cases/duplicate-tcp.yaml"
says 'has no effect'
