#!/usr/bin/env bash
# instructions [--demo] [--write]: compare the work of short runs and of searches with its baseline, or write that
# It counts the instructions of the fastest build, and the events of the tuning guide's `tune` and the README's `why`.
# With --demo, it counts the instructions per event of the build that `./bootstrap demo` and pipx make.
source tests/tools/checks/library

need "${test_packages[@]}" "valgrind:counting instructions"
if [[ " $* " == *' --demo '* ]]; then
    folder=build-demo
    build_target=conclave build_quickly $folder -DCONCLAVE_TESTS=OFF
else
    folder=build
    build_target=conclave build_for_speed $folder -DCONCLAVE_TESTS=ON
fi
bash tests/tools/bench/instructions.sh $folder/conclave "$@" || {
    [ $? -eq 77 ] && [ -z "${CONCLAVE_NO_SKIPS:-}" ]
}
