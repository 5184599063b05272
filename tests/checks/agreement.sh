#!/usr/bin/env bash
# agreement [FIRST..LAST [N]]: check that all commands agree about random clusters, by default about 400
# Each seed draws one cluster. `survive` and `tune` take long, so they only run for the multiples of N, by default 5.
source tests/checks/library

need "python3:the comparison of the answers"
need_program
python3 -B tests/agreement/agree.py build/conclave "${1:-1..400}" "${2:-5}" --jobs "$(nproc)"
