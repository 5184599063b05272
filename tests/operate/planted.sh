#!/usr/bin/env bash
# planted.sh CONCLAVE: `review` finds and cures planted mistakes. This is a sample of `./bootstrap planted`.
source "$(dirname "$0")/../library"
needs python3
python3 -B "$root/tests/planted/planted.py" "$conclave" 45..48
