#!/usr/bin/env bash
# clang [--sample]: run the tests with an optimised build by clang
# --sample leaves out the tests with the label `release`.
source tests/checks/library

labels='quick|ci|release'
if takes_sample "$@"; then
    labels='quick|ci'
    say "sample: the tests with the labels \`quick' and \`ci'"
fi
need "${test_packages[@]}" "clang:the second compiler"
configure_and_build build-clang -DCMAKE_C_COMPILER=clang -DCONCLAVE_WERROR=ON
run_tests build-clang -L "$labels"
