#!/usr/bin/env bash
# allocations [N [COMMAND]]: let allocations of whole commands fail, one in each run, by default 60 for each command
# They are evenly spaced. COMMAND, such as `sweep`, limits the check to that command.
source tests/tools/checks/library

[[ ${1:-60} =~ ^[1-9][0-9]*$ ]] || die "allocations takes the number of failures for each command"
need_program
bash tests/tools/allocations/allocations.sh build/conclave "${1:-60}" "${2:-}"
