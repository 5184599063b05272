#!/usr/bin/env bash
# papers [--check] [PAGE…]: repeat published experiments, and compare the results
# Writes results/papers again. With --check, the results go to build/papers instead.
source tests/tools/checks/library

need_program
export CONCLAVE=build/conclave
[ "${1:-}" = --check ] || exec results/papers/make "$@"
shift
[ $# -gt 0 ] || set -- ongaro-chapter-9 results/papers/checks/*.psv # the longest one first
# A page for each processor, because awk and SQLite use only one.
basename -s .psv "$@" | awk '!seen[$0]++' | xargs -P "$(nproc)" -I PAGE \
    bash -c 'mkdir -p build/papers/PAGE && results/papers/make build/papers/PAGE PAGE ||
        { echo "PAGE: failed"; exit 1; }'
