#!/usr/bin/env bash
# fault_pairs.sh CONCLAVE: in each pair of lasting faults, both apply for their whole time, and the worst counts.
source "$(dirname "$0")/../library"
needs python3
python3 -B "$root/tests/properties/fault_pairs.py" "$conclave"
