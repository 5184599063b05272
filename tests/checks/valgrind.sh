#!/usr/bin/env bash
# valgrind: run the test programs under valgrind
# Takes more than an hour, because Criterion runs only one test at a time under valgrind.
source tests/checks/library

need "${test_packages[@]}"
need "valgrind:watching memory"
programs=() failed=0
configure_and_build build-valgrind -DCMAKE_BUILD_TYPE=Debug -DCMAKE_C_FLAGS=-O1 -DCONCLAVE_ETCD=OFF
rm -f build-valgrind/test_*.log
for program in build-valgrind/test_*; do
    if [ -f "$program" ] && [ -x "$program" ]; then programs+=("$program"); fi
done
# Do not check programs that tests start, such as gnuplot. Check the golden runs with one event queue only.
printf '%s\n' "${programs[@]}" | CONCLAVE=build-valgrind/conclave xargs -P "$(nproc)" -I PROGRAM \
    valgrind --quiet --trace-children=yes '--trace-children-skip=/usr/bin/*,/bin/*' --leak-check=full \
    --show-leak-kinds=definite --errors-for-leak-kinds=definite --suppressions="$PWD/tests/checks/valgrind.supp" \
    --error-exitcode=9 --log-file=PROGRAM-%p.log PROGRAM --filter '!(golden/*_with_a_*)' || failed=1
# A test that expects a failed assertion ends with SIGILL and frees nothing, so ignore its leaks.
find build-valgrind -maxdepth 1 -name 'test_*.log' -size +0 -exec grep -LZ 'default action of signal 4 ' {} + \
    | xargs -0r cat | tee build-valgrind/found.txt >&2
if [ $failed -eq 0 ] && [ ! -s build-valgrind/found.txt ]; then say "valgrind finds nothing"; else exit 1; fi
