#!/usr/bin/env bash
# lock_reports.sh CONCLAVE: `lock` reproduces public bug reports, and their fixes work. Each file has
# the name of its project and issue. The lengths of the faults are invented.
source "$(dirname "$0")/../../library"
reports=$(realpath "$(dirname "$0")/../../unit/scenarios/locks")
cd "$work"

for report in "$reports"/*.yaml; do
    ends_with 0 sweep "$report" --runs 20 --db "$(basename "$report" .yaml).db"
done
