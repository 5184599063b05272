#!/usr/bin/env bash
# transcripts [NAME…]: record again what the commands print, in tests/transcripts
# Read the result with `git diff`. To add a command, add a line `$ conclave …` to a transcript.
source tests/checks/library

need_program
bash tests/core/transcripts.sh build/conclave --write "$@"
