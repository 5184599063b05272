#!/usr/bin/env bash
# learned_roles.sh CONCLAVE: `fuzz --node` learns only what its probes show, and does not pass what it has not tested.
source "$(dirname "$0")/../native/library"
mkdir mine && cd mine
${CC:-cc} "$root/tests/native/greeter.c" -o greeter
cp "$root"/tests/program/electors/*.py .

# fuzzes STATUS COMMAND OPTION…
fuzzes() { rm -f my_*; ends_with "$1" fuzz --jobs 1 --program-timeout 120s --json --node "${@:2}"; }
# learns STATUS COMMAND OPTION…: this shard has neither the check-up nor a run of the search.
learns() { fuzzes "$@" --runs 1 --shard 1/2; }

# A search that did not run is a gap.
fuzzes 0 './greeter {1..3}' && holds "j ->> '\$.not_checked[0]' LIKE 'random faults%'"
learns 0 './greeter {1..3}' && holds "j ->> '\$.not_checked[0]' LIKE 'random faults%'"

echo "only what was tested passes"
