#!/usr/bin/env bash
# The demo fits one screen, its measurements support its text, and a log appears only after a failure.
source "$(dirname "$0")/../../library"
needs gnuplot
cd "$work"
mkdir build
ln -s "$conclave" build/conclave
ln -s "$root/scenarios" scenarios

said=$(bash "$root/cmake/commands/story" build/conclave build/demo 2>&1) || fail "the demo failed: $said"
(($(wc -l <<<"$said") <= 32 && $(LC_ALL=C.UTF-8 wc -L <<<"$said") <= 80)) || fail "more than one screen: $said"
echo "$said" >said
inside said matches '^Problem .* storm from 60.* [0-9]{3} rounds' '^Cause +The latency fault: in 3[0-9]{2} rounds, the votes arrive after the timeout' '^Fix +raft\.' 'Storms: none\. .*meanwhile: none\.$' \
    '^before .*███' '^ after (─|┃)+$'
inside said matches '^Choose raft with failure_timeout=4s' '^  raft .*\*' '^  bully .*!' '^  lease .*!'
[[ -s build/demo/choice.svg && -s build/demo/storm.svg && -s build/demo/report.html ]] || fail "a file is missing: $said"

# shellcheck source=cmake/commands/library
source "$root/cmake/commands/library"
said=$(quietly Building echo details 2>&1)
[[ $said == "Building … done in "*" s" ]] || fail "more than a line of progress: $said"
if said=$(quietly Building sh -c 'echo details; exit 1' 2>&1); then fail "a failure passes: $said"; fi
[[ $said == *failed*details ]] || fail "a failure hides its log: $said"
