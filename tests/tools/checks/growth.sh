#!/usr/bin/env bash
# growth [--all]: check that ten times the task takes about ten times the instructions
# With --all, it also counts those of reports, which doubles the time.
source tests/tools/checks/library

[ "${1:---all}" = --all ] || die "growth knows only the option --all"
need "valgrind:counting instructions"
need_program
bash tests/tools/bench/growth.sh build/conclave ${1:+all}
