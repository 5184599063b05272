#!/usr/bin/env bash
# bench [--against COMMIT]: run the benchmarks, and compare the speed with another commit
source tests/tools/checks/library

# The ratios that the benchmarks have printed, next to what we aim at.
# "SQLite alone" is estimated from inserting the same rows without a journal or a sync: each run has 84 indexed rows
# in the released table `metric`. Two cores reach about 1.8, because the last rows are written after all runs have ended.
print_ratios() { # log
    local line value wanted name
    printf '\n%-54s %6s  %s\n' ratio measured wanted
    while IFS='|' read -r line wanted name; do
        value=$(sed -n "$line" "$1" | head -1)
        printf '%-54s %6s  %s\n' "$name" "${value:--}" "$wanted"
    done <<'END'
s/^crashes: \([0-9.]*\) times.*/\1/p|at least 1.5|events per second, against the other commit
s/^  conclave without the hash .* \([0-9.]*\)x$/\1/p|at least 15|speed, against the test cluster of the C Raft library
s/^  conclave with the hash .* \([0-9.]*\)x$/\1/p|at least 12|the same with the trace hash, which that cluster lacks
s/.* on one core, \([0-9.]*\)x on two$/\1/p|at least 1.75|speed of a sweep on two cores, if two processes reach 2
s/^every row of every run stored: \([0-9.]*\)x.*/\1/p|at most 1.60 (SQLite alone: about 1.4)|time of a sweep that stores all rows, against none
s/^every row of one-second runs stored: \([0-9.]*\)x.*/\1/p|at most 7.5 (SQLite alone: about 5)|the same for runs of one second
END
}

# Builds another commit in a temporary folder, and runs both programs in turn.
bench_against() { # commit
    local folder
    folder=$(mktemp -d)
    # shellcheck disable=SC2064
    trap "rm -rf '$folder'" EXIT
    git archive "$1" | tar -x -C "$folder"
    "$folder/bootstrap" build
    printf '\n== against %s\n' "$1"
    bash tests/tools/bench/against.sh build-bench/conclave "$folder/build/conclave"
}

log=build-bench/bench.log
[ $# -eq 0 ] || [ "$1" = --against ] || die "bench knows only the option --against COMMIT"
[ $# -eq 0 ] || git rev-parse --verify --quiet "${2:-}^{commit}" >/dev/null || die "unknown commit: ${2:-none}"
need "${test_packages[@]}" "libraft-dev:the simulator that the benchmark compares with"
build_target=benches build_for_speed build-bench -DCONCLAVE_TESTS=ON
{
    for bench in build-bench/bench_*; do
        if [ ! -f "$bench" ] || [ ! -x "$bench" ]; then continue; fi
        printf '\n== %s\n' "${bench##*/}"
        "$bench"
    done
    printf '\n== sweep\n'
    bash tests/tools/bench/sweep.sh build-bench/conclave
    printf '\n== programs\n'
    bash tests/tools/bench/programs.sh build-bench/conclave
    [ $# -eq 0 ] || bench_against "$2"
} | tee "$log"
print_ratios "$log"
