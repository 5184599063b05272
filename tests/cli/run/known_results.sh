#!/usr/bin/env bash
# known_results.sh CONCLAVE: small scenarios whose right result follows from the definitions. Each file states its rule.
source "$(dirname "$0")/../../library"
cd "$root/tests/cli/run/known_results"
for file in *.yaml; do
    ends_with 0 run "$file" --json
    holds "coalesce(j ->> 'undecided', j ->> '\$.scenarios[0].undecided') = 0"
done

# ---- A leader that nobody replaced leaves a shorter limit undecided ----
ends_with 1 run stop-after-partition.yaml --set 'expect=[failover_time.max < 6s]' \
    --set 'faults=[{at: 10s..12s, stop: leader}, {at: 30s, for: 8s, pause: leader}]'
says 'nobody replaced it'

# ---- `why` names fencing ----
ends_with 0 why fenced-holder.yaml --outage 2 --no-advice && says 'fencing rejected'

# ---- `hunt` gives a storm the same size as `run` ----
ends_with 0 run store-restarts.yaml && says '16 rounds'
ends_with 0 hunt store-restarts.yaml --for 'storms > 0' --runs 1 && says '16 rounds'
ends_with 1 hunt store-restarts.yaml --for 'storms > 1' --runs 2 && matches 'largest storm .* 1[0-9] rounds'

# ---- Bully's leader yields to a rank, not to a term ----
ends_with 0 why bully-turns.yaml --set workload.guard=none --no-advice && says 'another leader'
in_full 0 run bully-turns.yaml && omits 'newer term'

# ---- `why` follows a fault with `when` to its action, and gives the entry one row ----
in_full 0 why successor-hangs.yaml --no-advice && says 'session had to expire'
in_full 0 why blocked-winners.yaml --no-advice --set faults.0.every=1h # so the run ends in the outage
says 'any node leads' 'without new faults' && omits 'began only after'
[ "$(sed '1,/^Details$/d' "$work/out" | grep -c 'was possible')" = 1 ] || fail "one entry should have one row"
