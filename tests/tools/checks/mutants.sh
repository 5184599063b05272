#!/usr/bin/env bash
# mutants [--sample | NAME…]: inject bugs one at a time, and check that random faults find them
# The bugs and their names are in tests/properties/mutants/list. Without a name, it injects all of them.
# --sample takes 30 bugs at equal distances in the list, so a commit always gets the same ones.
source tests/tools/checks/library

sample_size=30

# Leaves out the harmless changes, because each of them uses all of its seeds.
sample() {
    local bugs i
    mapfile -t bugs < <(awk '$1 == "mutant" && $2 !~ /^same-/ { print $2 }' tests/properties/mutants/list)
    for ((i = 0; i < sample_size; i++)); do echo "${bugs[i * ${#bugs[@]} / sample_size]}"; done
}

names=("$@")
if [ "$*" = --sample ]; then mapfile -t names < <(sample); fi
need "${test_packages[@]}"
bash tests/properties/mutants/run build-mutants "${names[@]}"
