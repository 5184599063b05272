#!/usr/bin/env bash
# agreement [FIRST..LAST [N]]: check that all commands agree about random clusters
# Each seed draws one cluster. `survive` and `tune` take long, so they only run for the multiples of N, by default 5.
# Without seeds, it takes 1..20, the seeds that have shown a bug, an election storm, and narrow ranges of timeouts.
source tests/tools/checks/library

need "python3:the comparison of the answers"
need_program
agree() { python3 -B tests/properties/agreement/agree.py build/conclave "$1" "${2:-5}" --jobs "$(nproc)"; }
if [ $# -gt 0 ]; then
    agree "$@"
else
    for seeds in 1..20 352..352 391..391 632194341..632194341 716620657..716620657; do agree $seeds; done
    python3 -B tests/properties/agreement/storm.py "$PWD/build/conclave"
    python3 -B tests/properties/agreement/needed.py "$PWD/build/conclave"
    python3 -B tests/properties/agreement/failover.py "$PWD/build/conclave"
fi
