#!/usr/bin/env bash
# why_rare_storms.sh CONCLAVE: `why` explains a storm from its own rounds, and blames a narrow range only for split votes.
source "$(dirname "$0")/../../library"
cd "$work"
# scenario TIMEOUT LINE…
scenario() {
    printf '%s\n' 'algorithm: raft' "raft: {election_timeout: $1, heartbeat_interval: 100ms}" 'cluster: {nodes: 5}' 'duration: 30s' "${@:2}" >s.yaml
}
ask() { ends_with 0 why s.yaml --no-advice --json --for 'storms > 0' "$@"; }
blames_range() {
    is 'contributors[0].settings[0].key' raft.election_timeout
    holds "j ->> '\$.contributors[0].vote_time_ns' BETWEEN $1 * 1e6 AND $2 * 1e6"
}
spares_range() { holds "NOT EXISTS (SELECT 1 FROM json_tree(j, '\$.contributors') WHERE key = 'vote_time_ns')"; }
first_cause_is() { is 'contributors[0].settings[0].key' "$1" && spares_range; }

# ---- The range is narrower than two disk syncs and a round trip ---------------------------------------
scenario 500ms..520ms 'network: {latency: 1ms..3ms}' 'disk: {sync: 10ms..25ms}' 'faults: [{at: 10s, crash: leader}]'
ask --seed 32 # at the start, where fewer than 8 of 100 seeds have a storm
blames_range 22 56
ask --seed 1 # after the crash
blames_range 22 56
ends_with 0 why s.yaml --json --for 'storms > 0' --seed 32
is 'cures[0].settings[0].value' 500ms..1s

scenario 500ms
ends_with 0 why s.yaml --no-advice
says 'the timeout has no random part'

# ---- A fault can make the votes that slow -------------------------------------------------------------
scenario 500ms..520ms 'faults: [{at: 5s, latency: 20ms..25ms}, {at: 10s, crash: leader}]'
ask --seed 5
blames_range 40 50

# ---- What makes a vote take most of the shortest timeout is a cause, too ------------------------------
names() { holds "EXISTS (SELECT 1 FROM json_tree(j, '\$.contributors') WHERE key = 'key' AND value = '$1')"; }
scenario 150ms..200ms 'disk: {sync: 70ms..90ms}'
ask --set raft.heartbeat_interval=50ms
names disk.sync
names raft.election_timeout
scenario 150ms..200ms 'network: {latency: 70ms..90ms}'
ask --set raft.heartbeat_interval=50ms
names network.latency
names raft.election_timeout

# ---- Storms with another cause keep it, although the range is narrow ----------------------------------
scenario 500ms..520ms 'network: {latency: 1ms..3ms}' 'disk: {sync: 1500ms}'
ask
first_cause_is disk.sync
scenario 500ms..600ms 'network: {latency: 1ms..3ms, loss: 70%}'
ask
first_cause_is network.loss
scenario 500ms..520ms 'disk: {sync: 5ms}' 'faults: [{every: 2s, for: 550ms, pause: leader}]'
ask
is 'causes[0].kind' pause
spares_range

# ---- A rare storm with the usual range has its cause, too ---------------------------------------------
scenario 500ms..1s 'disk: {sync: 250ms..350ms}'
ask --seed 100
first_cause_is disk.sync
