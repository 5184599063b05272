/* The options of hashicorp/raft, and their limits. */
#include "algorithms/hashicorp_raft/hashicorp_raft.h"

const struct field hashicorp_options[] = {
    FIELD(struct hashicorp_config, heartbeat_timeout, FIELD_DURATION, "1s",
          "a follower's timer fires at random times, from this to twice this after the last time. "
          "Then the follower becomes a candidate if it has heard nothing from its leader for this "
          "time. Heartbeats do not restart the timer",
          "HeartbeatTimeout, runFollower(). Consul and Vault multiply it by 5, Nomad by 1"),
    FIELD(struct hashicorp_config, election_timeout, FIELD_DURATION, "1s",
          "a candidate that has not won tries again after a random time, from this to twice this",
          "ElectionTimeout, runCandidate(). Consul and Vault multiply it by 5, Nomad by 1"),
    FIELD(struct hashicorp_config, leader_lease_timeout, FIELD_DURATION, "500ms",
          "a leader steps down if no quorum has answered for this time",
          "LeaderLeaseTimeout, checkLeaderLease(). Consul and Vault multiply it by 5, Nomad by 1"),
    FIELD(struct hashicorp_config, commit_timeout, FIELD_DURATION, "50ms",
          "a leader without new entries tells each follower what is committed, after a random "
          "time from this to twice this",
          "CommitTimeout, replicate()"),
    FIELD(struct hashicorp_config, retransmission, FIELD_DURATION, "200ms",
          "how long a leader waits before it repeats an unanswered heartbeat",
          "TCP: Linux's shortest retransmission timeout"),
    FIELD(struct hashicorp_config, pre_vote, FIELD_BOOL, "true",
          "before a server increments its term, it asks whether the others would vote for it; "
          "false: as before version 1.7",
          "PreVoteDisabled, preElectSelf(). Consul 1.20, Nomad 1.9 and Vault 1.18 have it"),
    FIELD(struct hashicorp_config, stop_transfers, FIELD_BOOL, "false",
          "a leader that is told to stop hands leadership over first, as Consul's `leave` does",
          "LeadershipTransfer()"),
    FIELD(
        struct hashicorp_config, stop_drain, FIELD_DURATION, "0s",
        "a leader that is told to stop refuses writes for this time, before it hands over or ends",
        "Vault: 500ms; request_forwarding.go, Stop()"),
    FIELD(struct hashicorp_config, restart_multiplier, FIELD_COUNT, "1",
          "a restarted server multiplies heartbeat_timeout and election_timeout by this, until it "
          "is a candidate, or for one to two such longer heartbeat timeouts",
          "Vault: 3; physical/raft/raft.go, SetupCluster()"),
    FIELD(struct hashicorp_config, autopilot, FIELD_BOOL, "false",
          "a new server joins as a non-voter, and the leader promotes it when it is stable. The "
          "following options need this one",
          "hashicorp/raft-autopilot"),
    FIELD(struct hashicorp_config, autopilot_interval, FIELD_DURATION, "10s",
          "time between two rounds in which autopilot promotes and removes servers",
          "DefaultReconcileInterval"),
    FIELD(struct hashicorp_config, server_stabilization_time, FIELD_DURATION, "10s",
          "how long a server must be healthy before it is promoted to a voter",
          "ServerStabilizationTime"),
    FIELD(struct hashicorp_config, last_contact_threshold, FIELD_DURATION, "200ms",
          "a server is not healthy if it has had no contact with the leader for this time",
          "LastContactThreshold. Vault: 10s"),
    FIELD(struct hashicorp_config, cleanup_dead_servers, FIELD_BOOL, "true",
          "autopilot removes dead servers, but less than half of all servers in one round",
          "CleanupDeadServers. Vault: false"),
    FIELD(struct hashicorp_config, dead_server_after, FIELD_DURATION, "6s",
          "a server counts as dead when it has been silent for this time",
          "two probes and the shortest suspicion of memberlist: 6s in Consul, 40s in Nomad. Vault: "
          "24h"),
    FIELD(struct hashicorp_config, min_quorum, FIELD_COUNT, "0",
          "autopilot never shrinks the cluster below this number of servers", "MinQuorum"),
    FIELD(struct hashicorp_config, gossip, FIELD_BOOL, "true",
          "a server is alive while the leader reaches it, directly or through one of the first "
          "three other servers that answer; and a server that autopilot has removed rejoins as a "
          "non-voter when it returns",
          "Serf in Consul and Nomad. Vault: false"),
    FIELD(struct hashicorp_config, failure_wait, FIELD_DURATION, "10ms",
          "with `transport: tcp`: a leader's back-off after a failed request to a follower. It "
          "doubles up to 1024 times this, so a follower that returns may get no entries for 10 s. "
          "0s: no back-off",
          "failureWait, replicateTo(), heartbeat()"),
    FIELD(struct hashicorp_config, cap_heartbeat_backoff, FIELD_BOOL, "true",
          "the back-off of heartbeats is at most half of heartbeat_timeout; false: as before 2022, "
          "when a follower that returned could time out first",
          "heartbeat(), cappedExponentialBackoff()"),
    FIELD(struct hashicorp_config, timers_first, FIELD_RATE, "30%",
          "the share of pauses after which overdue timers run before the waiting messages. Then a "
          "follower times out although heartbeats wait, and a leader steps down although answers "
          "wait. The default is an assumption",
          "Go's scheduler. A paused follower caused an election in 8 % of the trials with Consul, "
          "13 % with Nomad, 32 to 42 % with the library, and 97 % with GOMAXPROCS=1"),
};

/* ValidateConfig() in config.go. */
const char *hashicorp_check(const void *config, unsigned, const char **option)
{
    const struct hashicorp_config *c = config;
    *option = "heartbeat_timeout";
    if (c->heartbeat_timeout < 5 * MILLISECOND)
        return "must be at least 5ms";
    *option = "election_timeout";
    if (c->election_timeout < c->heartbeat_timeout)
        return "must be at least heartbeat_timeout";
    *option = "restart_multiplier";
    if (c->restart_multiplier < 1 || c->restart_multiplier > 10)
        return "must be from 1 to 10";
    *option = "autopilot_interval";
    if (c->autopilot_interval < 5 * MILLISECOND)
        return "must be at least 5ms";
    *option = "dead_server_after";
    if (c->dead_server_after < 5 * MILLISECOND)
        return "must be at least 5ms";
    *option = "commit_timeout";
    if (c->commit_timeout < MILLISECOND)
        return "must be at least 1ms";
    *option = "retransmission";
    if (c->retransmission < MILLISECOND)
        return "must be at least 1ms";
    *option = "leader_lease_timeout";
    if (c->leader_lease_timeout < 5 * MILLISECOND)
        return "must be at least 5ms";
    if (c->leader_lease_timeout > c->heartbeat_timeout)
        return "must be at most heartbeat_timeout";
    return NULL;
}

const struct timing_advice hashicorp_timing[] = {
    {.rule = TIMING_ROUND_TRIP, .time.option = "election_timeout"},
    {.rule = TIMING_ROUND_TRIP, .time.option = "leader_lease_timeout"},
    {.rule = TIMING_END},
};
