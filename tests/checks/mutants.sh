#!/usr/bin/env bash
# mutants [NAME… | --sample]: inject bugs one at a time, and check that random faults find them
# The bugs and their names are in tests/mutants/list. --sample takes every 6th bug of each algorithm, but at least one.
source tests/checks/library

# Prints "GROUP NAME". The groups are the algorithms, the folders of sim, and the harmless changes.
list_bugs() (
    # shellcheck disable=SC2317 # the list calls it
    mutant() { if [[ $1 = same-* ]]; then echo "same $1"; else echo "$(cut -d/ -f1,2 <<<"$2") $1"; fi; }
    # shellcheck source=/dev/null
    source tests/mutants/list
)

need "${test_packages[@]}"
if [ "$*" = --sample ]; then
    names=$(list_bugs | sample 6)
    say "sample: $(wc -l <<<"$names") of $(list_bugs | wc -l) changes, from every algorithm and folder of the list"
    # shellcheck disable=SC2086
    set -- $names
fi
bash tests/mutants/run build-mutants "$@"
