#!/usr/bin/env bash
# known_results.sh CONCLAVE: small scenarios whose right result follows from the definitions. Each file states its rule.
source "$(dirname "$0")/../library"
cd "$root/tests/core/known_results"
for file in *.yaml; do
    ends_with 0 run "$file"
    omits UNDECIDED
done

# ---- A leader that nobody replaced leaves a shorter limit undecided ----
ends_with 1 run fenced-holder.yaml --strict --set lease.release_on_cancel=true --set 'expect=[failover_time.max < 6s]' \
    --set 'faults=[{at: 30s..32s, stop: leader}, {at: 60s, for: 8s, pause: leader}]'
says 'nobody replaced it'

# ---- `why` names fencing ----
ends_with 0 why fenced-holder.yaml --outage 2 --no-advice && says 'fencing rejected'

# ---- `hunt` gives a storm the same size as `run` ----
ends_with 0 run store-restarts.yaml && says '16 rounds'
ends_with 0 hunt store-restarts.yaml --for 'storms > 0' --runs 1 && says '16 rounds'
ends_with 1 hunt store-restarts.yaml --for 'storms > 1' --runs 1 && says '16 rounds'
