#!/usr/bin/env bash
# broken_clusters.sh CONCLAVE: the advice never reassures a broken cluster, and it names the cause.
# shellcheck source=tests/operate/helpers/broken_clusters
source "$(dirname "$0")/helpers/broken_clusters"

# Added writes must not serve as heartbeats, and they get the algorithm's guard.
cluster 'algorithm: raft'
ask tune "$work/a.yaml" --set network.latency=10ms..40ms --set network.loss=2% --set cluster.nodes=5
problem leader_changes
chooses raft.pre_vote=true
ask tune "$work/a.yaml" --set 'faults=[{at: 20s, for: 60s, disk_stall: leader}]' --set raft.check_quorum=true -o "$work/tuned.yaml"
says 'while clients write'
inside "$work/tuned.yaml" says 'workload.guard: quorum'

# A cure that fits only an idle cluster says so. Here, a write takes two syncs, and clients give up before that.
cluster 'algorithm: raft' 'raft: {election_timeout: 300ms..600ms, heartbeat_interval: 50ms}' 'disk: {sync: 700ms..900ms}'
for command in tune review; do
    ask $command "$work/a.yaml"
    says 'that holds only while the cluster is idle'
done
ask tune "$work/a.yaml" --set workload.timeout=10s
holds "j ->> 'ruling' = 'choose' AND j ->> 'answer' NOT LIKE '%holds only%'"
