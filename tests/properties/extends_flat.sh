#!/usr/bin/env bash
# extends_flat.sh CONCLAVE: a random chain of files with `extends` gives the same run as one file with its settings.
source "$(dirname "$0")/../library"
needs python3
python3 -B "$root/tests/properties/extends.py" "$conclave" 1..30
