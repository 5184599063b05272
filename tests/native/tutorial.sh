#!/usr/bin/env bash
# The tutorial of the manual leads from a Python file to an explained failover.
source "$(dirname "$0")/library"
PATH=${python%/*}:$PATH bash "$root/tests/go/tutorial.sh" "$conclave" "$root/analysis/manual/program-unchanged.md" \
    'n1 stopped leading (crash)' 'n2 leads' 'I am the leader'
