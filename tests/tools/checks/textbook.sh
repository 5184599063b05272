#!/usr/bin/env bash
# textbook [raft | bully | lease]: compare the three models with their textbook versions, on the whole grid
source tests/tools/checks/library

need "python3:the comparison of the distributions"
need_program
bash tests/properties/textbook/run.sh build --all ${1:+--only "$1"}
