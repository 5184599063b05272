#!/usr/bin/env bash
# planted [N | FIRST..LAST]: inject misconfigurations and faults into healthy clusters, by default 12, and check that `review` finds and fixes them
# Each seed draws one cluster and one problem. N means the seeds 1..N.
source tests/tools/checks/library

seeds=${1:-12}
[[ $seeds == *..* ]] || seeds=1..$seeds
need "python3:the judgement of the answers"
need_program
python3 -B tests/properties/misconfigurations/planted.py build/conclave "$seeds" --jobs "$(nproc)"
