#!/usr/bin/env bash
# changes [FIRST..LAST]: check the values and fixes that `why` prints for random scenarios, by default for the seeds 1..300
source tests/tools/checks/library

need "python3:the judgement of the answers"
need_program
python3 -B tests/properties/changes/changes.py build/conclave "${1:-1..300}"
