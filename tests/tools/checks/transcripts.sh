#!/usr/bin/env bash
# transcripts [NAME…]: record again what the commands print, in tests/data/transcripts
# Read the result with `git diff`. To add a command, add a line `$ conclave …` to a transcript.
source tests/tools/checks/library

need_program
bash tests/cli/transcripts.sh build/conclave --write "$@"
