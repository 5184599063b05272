#!/usr/bin/env bash
# exam [JOB…]: ask `tune` and `review` about 30 clusters with known answers, and check that each gets 28 right
# It also prints their processor seconds. If you name jobs, such as j07, each of them must be right.
source tests/tools/checks/library

need "python3:the judgement of the answers"
need_program
python3 -B tests/properties/exam/exam.py build/conclave "$@" --jobs "$(nproc)"
