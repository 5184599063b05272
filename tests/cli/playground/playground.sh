#!/usr/bin/env bash
# playground.sh CONCLAVE: uses the playground as a visitor does. Needs Debian's chromium, and `./bootstrap playground`; else it is
# skipped.
source "$(dirname "$0")/../../library"
cd "$root"
browser=$(command -v chromium-headless-shell || command -v chromium || command -v chromium-browser || true)
[ -n "$browser" ] || skip "chromium is not installed"
[ -f build-playground/playground.html ] && [ -d analysis/playground/node_modules/playwright-core ] \
    || skip "run ./bootstrap playground first"
# All files run in one process, and so share one browser.
printf 'import "./%s";\n' tests/cli/playground/*.test.mjs \
    | CONCLAVE=$(realpath "$1") BROWSER=$browser WORK=$work node --input-type=module --test-reporter=spec
