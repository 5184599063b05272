#!/usr/bin/env bash
# storm_counts.sh CONCLAVE: the JSON of `why` counts the elections of a storm with and without the failed ones.
# shellcheck source=tests/library
source "$(dirname "$0")/../../library"

ends_with 0 why "$root/scenarios/quickstart.yaml" --set network.loss=40% --set phases=fixed --no-advice --json
is storm.elections 23
is storm.failed 4
is storm.attempts 27
