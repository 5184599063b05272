#!/usr/bin/env bash
# changes [FIRST..LAST]: draw scenarios, by default 300 new ones, and check the figures and fixes in the table of `why`
source tests/checks/library

first=$(date +%s)
need "python3:the judgement of the answers"
need_program
python3 -B tests/changes/changes.py build/conclave "${1:-$first..$((first + 299))}"
