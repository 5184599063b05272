#!/usr/bin/env bash
# sanitizers [--all | --advice | --rest] [COMPILER]: run the tests with ASan, UBSan and the assertions of debugging builds
# The default compiler is clang. Without an option, the slow tests are left out (tests/CMakeLists.txt).
# --all includes them. --advice runs only the slow tests of advice, and --rest only the other slow tests.
source tests/checks/library

tests=quick
case ${1:-} in
    --all | --advice | --rest) tests=${1#--} && shift ;;
    -*) die "sanitizers knows only the options --all, --advice and --rest" ;;
esac
need "${test_packages[@]}" "${sanitizer_packages[@]}"
compiler=${1:-clang}
folder=build-sanitizers-${compiler##*/}
werror=OFF # with sanitizers, gcc warns about correct code
[ "$compiler" != clang ] || werror=ON
# Optimising analysis/ takes longer than the tests spend in it. A program at a fixed address starts sooner.
configure_and_build "$folder" -DCMAKE_C_COMPILER="$compiler" -DCMAKE_BUILD_TYPE=Debug -DCMAKE_C_FLAGS_DEBUG=-g1 \
    -DCONCLAVE_WERROR=$werror -DCONCLAVE_ANALYSIS_FLAGS=-O0 -DCMAKE_EXE_LINKER_FLAGS=-no-pie \
    -DCMAKE_C_FLAGS="-O1 -fsanitize=address,undefined -fno-sanitize-recover=undefined -fno-omit-frame-pointer"
# A finding ends a program with status 1, which tests also accept for a failed expectation. So findings go into files.
findings=$PWD/$folder/findings failed=0
rm -rf "$findings"
mkdir "$findings"
export ASAN_OPTIONS=log_path=$findings/found UBSAN_OPTIONS=log_path=$findings/found:print_stacktrace=1
# These Criterion tests are slow, too: they repeat the same code thousands of times.
repeating='store_faults/*|distribution/*_fit_*|*/*_on_average'
repeating+='|shrink/a_rate_keeps_*|crash/in_every_system_*|blame/of_two_faults_*|blame/every_system_*'
case $tests in
    all) run_tests "$folder" -LE once || failed=1 ;;
    advice) run_tests "$folder" -L advice || failed=1 ;;
    rest)
        run_tests "$folder" -L slow -LE advice || failed=1
        CRITERION_TEST_PATTERN="@($repeating)" run_tests "$folder" -L criterion -LE slow || failed=1
        ;;
    quick)
        say "sample: the tests that are not slow, and seeds 1 to 500 of the swarm"
        CRITERION_TEST_PATTERN="!($repeating)" run_tests "$folder" -LE 'once|slow' || failed=1
        # The swarm takes the place of the slow simulations: it mixes all algorithms and faults.
        rm -f "$folder/swarm.db"
        "$folder/conclave" sweep swarm --seeds 1..500 --db "$folder/swarm.db" || failed=1
        ;;
esac
if grep -rh -m 30 '' "$findings"; then failed=1; fi
exit $failed
