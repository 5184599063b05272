#!/usr/bin/env bash
# schema.sh CONCLAVE: the JSON schema agrees with the program. Needs Debian's packages python3-jsonschema and python3-yaml;
# else it is skipped.
source "$(dirname "$0")/../../library"
needs python3
python3 -c 'import jsonschema, yaml' 2>/dev/null || PATH=/usr/bin:$PATH # Debian's packages are for Debian's Python
python3 "$root/tests/cli/language/schema.py" "$conclave"
