#!/usr/bin/env bash
# agreement.sh CONCLAVE: the commands agree about drawn clusters. This is a sample of `./bootstrap agreement`.
source "$(dirname "$0")/../library"
needs python3
sample=(1..54 9)
is_large_sample || sample=(7..14 9)
python3 -B "$root/tests/agreement/agree.py" "$conclave" "${sample[@]}"
# A delayed old leader makes a stale write here, and the database must keep that.
python3 -B "$root/tests/agreement/agree.py" "$conclave" 391..391 9
python3 -B "$root/tests/agreement/storm.py" "$conclave"
