#!/usr/bin/env bash
# several_runs_notes.sh CONCLAVE: notes that concern several runs, the last line of `check`, and the width of lists.
source "$(dirname "$0")/../../library"
export LC_ALL=C.UTF-8
cd "$work"

# Only a plug-in can have timers that are the same with every seed.
sed 's/^    .view = view,/& .has_fixed_phase = true,/' "$root/algorithms/textbook/lease.c" >fixed.c
${CC:-cc} -std=c23 -shared -fPIC -I"$root" -I"$(dirname "$conclave")/generated/headers" fixed.c -o fixed.so
fixed=(--plugin ./fixed.so)
printf 'duration: 1m\ncluster: {nodes: 3}\nalgorithm: textbook_lease\nfaults: [{at: 30s, crash: leader}]\n' >phase.yaml
for command in 'check' 'run --runs 2' 'sweep --runs 2 --vary cluster.nodes=3,4 --db phase.db'; do
    # shellcheck disable=SC2086 # the command has several words
    ends_with 0 $command phase.yaml "${fixed[@]}"
    [ "$(grep -c 'write `at: 30s..45s`' err)" = 1 ] || fail "the note must come once"
done
ends_with 0 check phase.yaml --strict "${fixed[@]}"
says 'No errors, 1 note.'
for other in '' '--runs 2 --set algorithm=raft' '--runs 2 --set algorithm=vrrp' '--runs 2 --set faults=[{at:\ 30s..35s,crash:\ leader}]'; do
    # shellcheck disable=SC2162 # a backslash protects a blank
    read -a options <<<"$other"
    ends_with 0 run phase.yaml "${fixed[@]}" "${options[@]}"
    omits 'note:|^NOTE'
done

echo 'variants: [{name: small, set: {cluster.nodes: 2}}]' >>phase.yaml
ends_with 0 run phase.yaml "${fixed[@]}" --runs 2
says 'only the base ran'
ends_with 0 run phase.yaml "${fixed[@]}" --runs 2 --variant small
omits 'none of the'

ends_with 0 list
omits '^.{101}'
ends_with 0 list --all
omits '^.{101}'
says 'the machine closes the process'
