#!/usr/bin/env bash
# The demo fits one screen, its measurements support its text, and a log appears only after a failure.
source "$(dirname "$0")/../library"
needs gnuplot
cd "$work"
mkdir build
ln -s "$conclave" build/conclave
ln -s "$root/scenarios" scenarios

said=$(bash "$root/cmake/commands/story" build/conclave build/demo 2>&1) || fail "the demo failed: $said"
(($(wc -l <<<"$said") <= 20 && $(wc -L <<<"$said") <= 80)) || fail "more than one screen: $said"
[[ $said == *"Storms: "[1-9]*" rounds"*"Storms: none."* ]] || fail "pre-vote ends no storm: $said"
[[ $said =~ changes\ ([0-9]+)\ times.*changes\ ([0-9]+)\ times ]] || fail "no leader changes: $said"
((BASH_REMATCH[1] > 2 * BASH_REMATCH[2])) || fail "pre-vote is no fix: $said"
[[ $said == *Raft*"no split brain"*Bully*"split brain for"*lease* ]] || fail "no comparison: $said"
[[ -s build/demo/storm.svg && -s build/demo/report.html ]] || fail "a file is missing: $said"

# shellcheck source=cmake/commands/library
source "$root/cmake/commands/library"
said=$(quietly Building echo details 2>&1)
[[ $said == "Building … done in "*" s" ]] || fail "more than a line of progress: $said"
if said=$(quietly Building sh -c 'echo details; exit 1' 2>&1); then fail "a failure passes: $said"; fi
[[ $said == *failed*details ]] || fail "a failure hides its log: $said"
