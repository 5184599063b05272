#!/usr/bin/env bash
# release [--list | PART…]: run the checks of a release, or some of them
# After a late fix, repeat `.ci/run` and the part that failed. Longer checks belong to `./bootstrap explore`.
source tests/checks/library
source tests/checks/parts

#    name        cap  command
part ci          880 '.ci/run' # first, because it installs the tools
part debian-13   572 './bootstrap debian 13'
part warnings     14 './bootstrap warnings'
part released    200 './bootstrap released'
part tests       700 './bootstrap build && ./bootstrap test -L release'
part sanitizers  350 './bootstrap sanitizers --rest'
part exam        143 './bootstrap exam'
part planted     140 './bootstrap planted'
part agreement   130 './bootstrap agreement'
part go          120 './bootstrap go'
part gallery     118 './bootstrap gallery'
part macos        96 './bootstrap macos'
part swarm        63 './bootstrap swarm 3000'
part allocations  40 './bootstrap allocations'
part webassembly  40 './bootstrap webassembly'
part demo-speed   40 './bootstrap instructions --demo'
part jobs          7 './bootstrap jobs'
part wheels      350 './bootstrap wheels'
beside=(debian-13 warnings) # they build in folders of their own
choose_parts "$@"
run_parts
