#!/usr/bin/env bash
# test [--all] [OPTION…]: build, and run the tests
# --all adds the tests of packages and of our own tools, which have the label `ci` (tests/CMakeLists.txt).
# The options are for ctest. -R and -L choose among all tests: `-R sweep` runs those with this word in their names.
source tests/checks/library

leave_out=(-LE '^ci$') options=()
for word in "$@"; do
    [[ $word != @(--all|-R*|-L*|--tests-regex*|--label-*|--rerun-failed) ]] || leave_out=()
    [ "$word" = --all ] || options+=("$word")
done
need "${test_packages[@]}"
build_for_speed build -DCONCLAVE_TESTS=ON -DCONCLAVE_WERROR=ON
run_tests build "${leave_out[@]}" "${options[@]}"
