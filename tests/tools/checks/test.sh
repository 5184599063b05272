#!/usr/bin/env bash
# test [--all] [OPTION…]: build, and run the tests
# It runs the tests with the label `quick`. --all adds those with the label `ci`; tests/labels has the list.
# The options are for ctest. `-R sweep` chooses by name among both, and `-L release` or `-L explore` runs the tests with that label.
# On a Mac, it runs the unit tests, because the scripts among the tests need Linux.
source tests/tools/checks/library

labels=(-L quick) options=()
for word in "$@"; do
    case $word in
        -L | --label-regex | --rerun-failed) labels=() ;;
        --all | -R | --tests-regex) [ ${#labels[@]} -eq 0 ] || labels=(-L 'quick|ci') ;;
    esac
    [ "$word" = --all ] || options+=("$word")
done
if [ "$(uname -s)" != Linux ]; then
    need "${program_packages[@]}" "libcriterion-dev:the tests" "python3:counting the skipped tests"
    build_quickly build -DCONCLAVE_TESTS=ON
    # The program test_NAME has the unit tests NAME. Without the others, the user's options still choose among these.
    units=$(cd build && printf '%s|' test_*)
    others=$(ctest --test-dir build -N | sed -n 's/^ *Test *#[0-9]*: //p' | grep -vxE "(${units//test_/}none)(_large)?" | paste -sd '|' -)
    [ ${#labels[@]} -eq 0 ] || labels=(-L 'quick|ci')
    status=0
    run_tests build -E "^($others)\$" ${labels[@]+"${labels[@]}"} ${options[@]+"${options[@]}"} || status=$?
    say "These were the unit tests. The other tests need Linux."
    exit $status
fi
need "${test_packages[@]}"
build_quickly build -DCONCLAVE_TESTS=ON
run_tests build ${labels[@]+"${labels[@]}"} ${options[@]+"${options[@]}"}
