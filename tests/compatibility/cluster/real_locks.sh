#!/usr/bin/env bash
# real_locks.sh CONCLAVE: after a fault of the holder, the models pass a lock on as fast as the real stores.
source "$(dirname "$0")/../../library"
needs python3
CONCLAVE=$conclave python3 -B "$root/tests/compatibility/cluster/real_locks.py"
