#!/usr/bin/env bash
# The tutorial of the manual leads from a packaged server to an explained failover.
source "$(dirname "$0")/library"
needs_example etcd
bash "$root/tests/compatibility/go/tutorial.sh" "$conclave" "$root/analysis/manual/program-servers.md" 'The first failover' \
    'n1 crashes for 10 s' 'became leader of term 3' 'became leader at term'
