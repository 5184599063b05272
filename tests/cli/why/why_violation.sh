#!/usr/bin/env bash
# why_violation.sh CONCLAVE: the steps of a violation say only what the trace shows.
source "$(dirname "$0")/../../library"
cd "$work"
scenario() { printf '%s\n' 'duration: 1s' "$@" >s.yaml; }
ask() { ends_with 0 why s.yaml --no-advice --violation 1 "$@"; }
# variant NAME EDIT: builds NAME.so from tests/compatibility/plugin/votes.c with this edit.
variant() {
    sed "$2" "$root/tests/compatibility/plugin/votes.c" >"$1.c"
    cc -std=c17 -shared -fPIC -I"$root" -I"$(dirname "$conclave")/generated/headers" "$1.c" -o "$1.so"
}
votes=('algorithm: votes' 'votes: {timeout: 150ms..155ms}' 'cluster: {nodes: 3}')
crash='{when: any votes, crash: it, for: 1ms}'

# ---- A restart that keeps the vote is not the cause of a second one -----------------------------------
variant generous 's/if (s->durable.voted_for != NODE_NONE && .*/if (false)/'
scenario "${votes[@]}" "faults: [$crash]"
ask --plugin ./generous.so
says 'kept its vote'
omits 'never written' 'faults.0'

# ---- A vote that the disk lost was written ------------------------------------------------------------
variant bold '/\.assumptions/d; s/| TERM_MONOTONIC//'
for faults in '{when: any votes, wipe: it}' "$crash, {when: any votes, wipe: it}"; do
    scenario "${votes[@]}" "faults: [$faults]"
    ask --plugin ./bold.so
    says 'lost its disk'
    omits 'never written'
done
scenario "${votes[@]}" "faults: [$crash]" 'disk: {lie: 100%}'
ask --plugin ./bold.so
says disk.lie
omits 'never written'
scenario "${votes[@]}" "faults: [$crash]"
ask --plugin ./bold.so --set votes.mistake=never_writes
says 'never written'

# ---- Votes after the win do not count, even at the same instant ---------------------------------------
scenario 'algorithm: raft' 'raft: {quorum: 1}' 'cluster: {nodes: 5}' 'network: {latency: 0ms}'
ask
says '1 of 5 members had voted'

# ---- The end of a drift is not its begin --------------------------------------------------------------
variant trusting '/\.assumptions/d'
scenario "${votes[@]}" \
    'faults: [{at: 100ms, clock_drift: n1, to: 5%}, {at: 200ms, clock_drift: n1, to: 0%}, {at: 500ms, wipe: n1}]'
ask --plugin ./trusting.so
omits 'began to have'
