#!/usr/bin/env bash
# The sample of valgrind stops a long test. What valgrind has found until then still counts.
source "$(dirname "$0")/../library"
needs valgrind
cd "$root"

under_valgrind() { # the tests of a program
    printf '%s\n' '#include <criterion/criterion.h>' "$@" | cc -w -x c - tests/checks/without_libgit2.c -lcriterion -o "$work/test_some"
    bash tests/checks/under_valgrind "$work" 3 >"$work/out" 2>&1
}
under_valgrind 'Test(quick, same_start) {}' 'Test(quick, same_start_too) {}' 'Test(slow, endless) { for (;;); }' || fail "a stopped test fails"
matches '2 of 3' '^stopped .*slow/endless'
inside "$work/logs/test_some:quick/said" says 'Tested: 1 '
! under_valgrind 'Test(slow, wrong) { if (*(int *) malloc(4)) puts(""); for (;;); }' || fail "a stopped test hides its error"
matches uninitialised '^FAILED .*slow/wrong'
