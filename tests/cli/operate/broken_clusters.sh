#!/usr/bin/env bash
# broken_clusters.sh CONCLAVE: the advice never reassures a broken cluster, and it names the cause.
# shellcheck source=tests/cli/operate/helpers/broken_clusters
source "$(dirname "$0")/helpers/broken_clusters"

# Added writes must not serve as heartbeats, and they get the algorithm's guard.
cluster 'algorithm: raft'
ask tune "$work/a.yaml" --set network.latency=10ms..40ms --set network.loss=2% --set cluster.nodes=5
problem leader_changes
chooses raft.pre_vote=true
ask tune "$work/a.yaml" --set 'faults=[{at: 20s, for: 60s, disk_stall: leader}]' --set raft.check_quorum=true --budget 1h
problem outage
blames 'disk of the leader'
holds "j ->> 'ruling' <> 'keep'"
holds "NOT EXISTS (SELECT 1 FROM json_each(j, '\$.findings') WHERE value ->> 'harm' IN ('two_writers', 'lost_writes'))"

# No cure may fit only an idle cluster. Here, a write takes two syncs, and clients give up before that.
cluster 'algorithm: raft' 'raft: {election_timeout: 300ms..600ms, heartbeat_interval: 50ms}' 'disk: {sync: 700ms..900ms}'
ask tune "$work/a.yaml"
holds "j ->> 'ruling' <> 'keep' AND (j ->> 'ruling' <> 'choose' OR j -> '\$.cures[0].remains' LIKE '%stays_down%')"
ask review "$work/a.yaml"
holds "j ->> '\$.verdicts[0].verdict' IN ('no_cure', 'cannot_tell') OR j -> '\$.changes[0].remains' LIKE '%stays_down%'"
ask tune "$work/a.yaml" --set workload.timeout=10s
chooses 'raft.election_timeout=*'
