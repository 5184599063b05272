#!/usr/bin/env bash
# tune_guesses.sh CONCLAVE: if logs allow several faults, `tune` promises a gain only for those with which its runs have one.
source "$(dirname "$0")/../../library"
cd "$work"
guess=$root/tests/cli/operate/broken/guessed-pause.yaml
# effect FAULT EFFECT
effect() { holds "(SELECT value ->> 'effect' FROM json_each(j, '\$.possible_faults') WHERE value ->> 'fault' = '$1') = '$2'"; }

ends_with 0 tune "$guess" --json
effect pause helps
effect follower_cut helps
effect store unknown
effect crash no_help

# No sensible timeout outlasts such a pause. But against a partition of a follower, pre-vote helps.
sed 's/2500ms/20s/g; s/at: 25s/at: 45s/; s/40s/80s/' "$guess" >long.yaml
ends_with 0 tune long.yaml --json
is set '["etcd.pre-vote=true"]'
effect pause no_help
effect follower_cut helps
holds "j ->> 'notes' LIKE '%does not help against a pause%'"

# failsafe_mode cures the assumed fault. It does not help a frozen leader, and the answer says so.
store='{at: 60s, for: 25s, pause: store}'
patroni="duration: 200s, system: patroni, cluster: {nodes: 3}, network: {latency: 1ms}, faults: [$store], assumed: {faults.0: $store}"
ends_with 0 tune - --json <<<"{$patroni}"
is 'set[0]' patroni.failsafe_mode=true
is possible_faults '[]'
ends_with 0 tune - --json <<<"{$patroni, observed: {changes: 1, possible_faults: [pause, store], assumed_faults: [store], silence: 25s}}"
is 'set[0]' patroni.failsafe_mode=true
effect store helps
effect pause no_help
