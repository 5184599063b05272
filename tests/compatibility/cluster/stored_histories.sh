#!/usr/bin/env bash
# stored_histories.sh CONCLAVE: in six histories of faults, the models differ from the real programs only for a stated cause.
source "$(dirname "$0")/../../library"
needs python3
CONCLAVE=$conclave python3 -B "$root/tests/compatibility/cluster/stored_histories.py"
