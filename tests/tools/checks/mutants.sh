#!/usr/bin/env bash
# mutants [NAME…]: inject bugs one at a time, and check that random faults find them
# The bugs and their names are in tests/properties/mutants/list. Without a name, it injects all of them.
source tests/tools/checks/library

need "${test_packages[@]}"
bash tests/properties/mutants/run build-mutants "$@"
