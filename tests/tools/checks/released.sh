#!/usr/bin/env bash
# released: run all commands of the last release, and use the headers and databases of all releases
source tests/tools/checks/library

need_program
bash tests/released/databases build/conclave
CONCLAVE_SAMPLE=last bash tests/released/run.sh build
