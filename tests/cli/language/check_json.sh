#!/usr/bin/env bash
# check_json.sh CONCLAVE: `check --json` has all that `check` says: errors, warnings and notes.
source "$(dirname "$0")/../../library"
cd "$work"
base=$'duration: 30s\nalgorithm: raft\ncluster: {nodes: 3}'
printf '%s\n' "$base" >right.yaml
printf '%s\n' "$base" 'raft: {heartbeat_interval: 1s}' >warned.yaml
printf '%s\n' "$base" 'netwrk: {}' >wrong.yaml

ends_with 0 check right.yaml --json
is diagnostics '[]'
ends_with 2 check wrong.yaml --json
is 'diagnostics[0].severity' error

# A warning has its place, and leaves the scenario good. --quiet only silences standard error.
for case in 0: 0:--quiet 1:--strict; do
    option=${case#*:}
    ends_with "${case%:*}" check warned.yaml --json ${option:+"$option"}
    is good 1
    is 'diagnostics[0].severity' warning
    is 'diagnostics[0].file' warned.yaml
    is 'diagnostics[0].line' 4
    is 'diagnostics[0].text' 'raft: {heartbeat_interval: 1s}'
    holds "j ->> '\$.diagnostics[0].message' LIKE '%heartbeat%'"
    [ "$option" != --quiet ] || inside err omits .
done

# A note does not fail --strict.
printf '%s\n' "$base" 'faults: [{at: 5s, for: 2s, pause: leader}]' 'expect: [spurious_elections == 0]' >noted.yaml
ends_with 0 check noted.yaml --json --strict
is 'diagnostics[0].severity' note

# A mistake of the real cluster does, so it is a warning.
printf '%s\n' "$base" 'observed: {mistakes: [{kind: identity, says: a and b have one name}]}' >mistaken.yaml
ends_with 1 check mistaken.yaml --json --strict
is 'diagnostics[0].severity' warning
holds "j ->> '\$.diagnostics[0].message' LIKE '%a and b have one name%'"

# In a suite, each file has its own.
ends_with 2 check right.yaml warned.yaml wrong.yaml --json
is 'scenarios[0].diagnostics' '[]'
is 'scenarios[1].diagnostics[0].severity' warning
is 'scenarios[2].diagnostics[0].severity' error
is 'scenarios[2].diagnostics[0].line' 4
