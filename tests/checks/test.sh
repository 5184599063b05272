#!/usr/bin/env bash
# test [--all] [OPTION…]: build, and run the tests
# --all takes the larger samples of CI, and adds the tests with the label `ci`: those of packages and of our own tools.
# The options are for ctest. -R and -L choose among all tests: `-R sweep` runs those with this word in their names.
source tests/checks/library

leave_out=(-LE '^ci$') options=()
for word in "$@"; do
    [[ $word != @(--all|-R*|-L*|--tests-regex*|--label-*|--rerun-failed) ]] || leave_out=()
    if [ "$word" = --all ]; then export CONCLAVE_IN_CI=1; else options+=("$word"); fi
done
need "${test_packages[@]}"
build_quickly build -DCONCLAVE_TESTS=ON
run_tests build "${leave_out[@]}" "${options[@]}"
