#!/usr/bin/env bash
# playground_hashes.sh CONCLAVE: the engine of the playground gives the program's trace hash for every algorithm. The large sample adds
# every system, and every variant of the listed scenarios. Needs `./bootstrap playground`, but no browser.
source "$(dirname "$0")/../../library"
cd "$root"
needs node
[ -f build-playground/playground.html ] && [ -d analysis/playground/node_modules/esbuild ] || skip "run ./bootstrap playground first"
if is_large_sample; then
    node tests/cli/playground/hashes.mjs "$1" large
else
    node --liftoff-only tests/cli/playground/hashes.mjs "$1" # optimising would take longer than these few runs
fi
