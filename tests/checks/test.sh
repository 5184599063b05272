#!/usr/bin/env bash
# test [--all] [OPTION…]: build, and run the tests
# It runs the tests with the label `quick`. --all adds those with the label `ci`; tests/labels has the list.
# The options are for ctest. `-R sweep` chooses by name among both, and `-L release` runs the tests with that label.
source tests/checks/library

labels=(-L quick) options=()
for word in "$@"; do
    case $word in
        -L | --label-regex | --rerun-failed) labels=() ;;
        --all | -R | --tests-regex) [ ${#labels[@]} -eq 0 ] || labels=(-L 'quick|ci') ;;
    esac
    [ "$word" = --all ] || options+=("$word")
done
need "${test_packages[@]}"
build_quickly build -DCONCLAVE_TESTS=ON
run_tests build "${labels[@]}" "${options[@]}"
