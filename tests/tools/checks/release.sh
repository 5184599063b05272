#!/usr/bin/env bash
# release [--list | PART…]: run the checks of a release, or some of them
# After a late fix, repeat `.ci/run` and the part that failed. Longer checks belong to `./bootstrap explore`.
source tests/tools/checks/library
source tests/tools/checks/parts

#    name        cap  command
part ci         1500 '.ci/run' # first, because it installs the tools
part warnings    200 './bootstrap warnings'
part tests      1800 './bootstrap build && ./bootstrap test -L release'
part sanitizers  590 './bootstrap sanitizers --rest'
part exam        245 './bootstrap exam'
part planted     170 './bootstrap planted'
part agreement   160 './bootstrap agreement'
part go          230 './bootstrap go'
part gallery     240 './bootstrap gallery'
part macos       160 './bootstrap macos'
part swarm       100 './bootstrap swarm 3000'
part allocations  60 './bootstrap allocations'
part webassembly  60 './bootstrap webassembly'
part determinism 650 './bootstrap determinism'
part mutants     300 './bootstrap mutants --sample'
part demo-speed   40 './bootstrap instructions --demo'
part jobs         15 './bootstrap jobs'
part wheels      680 './bootstrap wheels'
part debian-13    60 './bootstrap debian 13 --built' # the archive of `wheels`
beside=(warnings) # it builds in a folder of its own
choose_parts "$@"
run_parts
