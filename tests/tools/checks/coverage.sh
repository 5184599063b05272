#!/usr/bin/env bash
# coverage: measure which lines of sim and algorithms the tests of modules and scenarios reach
# Fails below 95 %.
source tests/tools/checks/library
export CONCLAVE_SAMPLE=large

CONCLAVE_CACHE= # the objects name the files for their counts
need "${test_packages[@]}" "${coverage_packages[@]}"
# Threads would spoil the counts, and counters that are safe for threads make the tests many times slower. So the tests
# that start threads stay out: those of the program, and one of the scenarios. This can only lower the result.
# The golden runs use one event queue only.
programs=(sim algorithms scenarios language faults registry foreign_machine)
configure build-coverage -DCMAKE_BUILD_TYPE=Debug -DCMAKE_C_FLAGS=--coverage
cmake --build build-coverage --target "${programs[@]/#/test_}" >&2
find build-coverage -name '*.gcda' -delete
for program in "${programs[@]}"; do
    "build-coverage/test_$program" --filter '!(independence/*_in_threads_*|golden/*_with_a_*)'
done
gcovr --root . --filter sim/ --filter algorithms/ --fail-under-line 95 build-coverage
