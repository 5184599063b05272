#!/usr/bin/env bash
# thorough [OPTION…]: run all cases of the tests that otherwise take a sample
# These tests have the label `sampled` (tests/CMakeLists.txt). The options are for ctest: `-R released` runs only that test.
source tests/checks/library

need_program
CONCLAVE_THOROUGH=1 exec bash tests/checks/test.sh -L sampled "$@"
