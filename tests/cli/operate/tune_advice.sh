#!/usr/bin/env bash
# tune_advice.sh CONCLAVE: `conclave tune` gives the advice that an experienced operator would give.
# shellcheck source=tests/cli/operate/helpers/tune_advice
source "$(dirname "$0")/helpers/tune_advice"

# Remedies come before timeouts, and before the makers' advice for production.
known keepalived-preempt -o tuned.yaml
rules choose 'keepalived.nopreempt=true*'
holds "j ->> 'change' LIKE '%nopreempt%' AND j ->> 'change' NOT LIKE '%track_script%'"
finds "best ->> 'leader_changes_per_year' = 12"
ends_with 0 sweep tuned.yaml --seeds 1..10 --json
is choice recommended

# Nothing shows that real machines allow shorter timeouts, even where they would save minutes.
tune "system: kubernetes" --failures 200/year
rules keep
finds "EXISTS (SELECT 1 FROM json_each(j, '\$.candidates') WHERE value ->> 'rides_out' < now ->> 'rides_out'
    AND value ->> 'lost_time_per_year' < now ->> 'lost_time_per_year' - 120)"

# Longer timeouts would hide these two masters, but only in a cut of this length.
tune "system: keepalived, faults: [{at: 30s, for: 5s, isolate: leader}]"
finds "now = best AND j ->> '\$.harms[0].harm' = 'two_writers'"

# A cause can be a key outside the algorithm's section.
tune "algorithm: raft, failure_timeout: 30ms" --set network.latency=10ms..25ms --set duration=2s
is 'findings[0].settings[0]' failure_timeout

# Guesses are not the user's settings, and invented faults never change the ruling.
tune "system: keepalived, keepalived: {advert_int: 1, track_script: true}, faults: [{at: 30s, for: 5s, isolate: leader}],
    assumed: {keepalived.advert_int: 1, faults: [{at: 30s, for: 5s, isolate: leader}]}"
rules keep
holds "j ->> '\$.assumptions[0].key' = 'keepalived.advert_int' AND j ->> '\$.harms[0].harm' = 'two_writers'"
again --set 'observed={changes: 9}'
rules cannot_tell
