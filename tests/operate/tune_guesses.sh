#!/usr/bin/env bash
# tune_guesses.sh CONCLAVE: if logs allow several faults, `tune` promises a gain only for those with which its runs have one.
source "$(dirname "$0")/../library"
cd "$work"
guess=$root/tests/operate/broken/guessed-pause.yaml

ends_with 0 tune "$guess" --json
says 'If the fault was a pause or a partition of another member, ' 'does not help against the end of a process' \
    'cannot reproduce your incident with an outage of the store'
is 'possible_faults[3].effect' no_help

# No sensible timeout outlasts such a pause. But against a partition of a follower, pre-vote would help.
sed 's/2500ms/20s/g; s/at: 25s/at: 45s/; s/40s/80s/' "$guess" >long.yaml
ends_with 0 tune long.yaml --json
says 'If the fault was a pause, keep' 'The answer can differ for a partition of another member'

# failsafe_mode cures the assumed fault. It does not help a frozen leader, and the answer says so.
store='{at: 60s, for: 25s, pause: store}'
patroni="duration: 200s, system: patroni, cluster: {nodes: 3}, network: {latency: 1ms}, faults: [$store], assumed: {faults.0: $store}"
ends_with 0 tune - --json <<<"{$patroni}"
says 'Choose failsafe_mode true:'
ends_with 0 tune - --json <<<"{$patroni, observed: {changes: 1, possible_faults: [pause, store], assumed_faults: [store], silence: 25s}}"
says 'If the fault was an outage of the store, choose failsafe_mode true:' 'does not help against a pause'
