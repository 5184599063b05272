#!/usr/bin/env bash
# drills.sh: the systems' files have no command without a drill. Needs Debian's package python3-yaml; else it is skipped.
source "$(dirname "$0")/../../library"
needs python3
python3 -c 'import yaml' 2>/dev/null || PATH=/usr/bin:$PATH # Debian's packages are for Debian's Python
python3 -c 'import yaml' 2>/dev/null || { echo "skipped: python3-yaml is not installed"; exit 77; }
python3 -B "$root/tests/compatibility/cluster/drills.py"
