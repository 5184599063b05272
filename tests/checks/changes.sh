#!/usr/bin/env bash
# changes [FIRST..LAST]: draw scenarios, by default with the seeds 1..300, and check the figures and fixes in the table of `why`
source tests/checks/library

need "python3:the judgement of the answers"
need_program
python3 -B tests/changes/changes.py build/conclave "${1:-1..300}"
