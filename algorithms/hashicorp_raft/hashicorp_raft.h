/* hashicorp/raft: options, timers and state. Messages, votes and logs are those of raft/. */
#ifndef CONCLAVE_ALGORITHMS_HASHICORP_RAFT_H
#define CONCLAVE_ALGORITHMS_HASHICORP_RAFT_H

#include "algorithms/raft/members.h"

extern const struct algorithm hashicorp_raft_algorithm;

struct hashicorp_config {
    sim_ns heartbeat_timeout, election_timeout, leader_lease_timeout, commit_timeout;
    sim_ns retransmission;
    bool pre_vote, stop_transfers;
    uint32_t restart_multiplier;
    sim_ns stop_drain;
    bool autopilot, cleanup_dead_servers, gossip;
    uint32_t min_quorum;
    sim_ns autopilot_interval, dead_server_after, last_contact_threshold, server_stabilization_time;
};

/* options.c */
extern const struct field hashicorp_options[17];
const char *hashicorp_check(const void *config, unsigned nodes, const char **option);

/* The first two have the numbers that Raft's functions use. A leader's election timer limits a
 * transfer of leadership. */
enum hashicorp_timer {
    HASHICORP_TIMER_ELECTION = TIMER_ELECTION,
    HASHICORP_TIMER_HEARTBEAT = TIMER_HEARTBEAT,
    HASHICORP_TIMER_LEASE,
    HASHICORP_TIMER_RESTART, /* the longer timeouts after a restart end */
    HASHICORP_TIMER_DRAIN,
    HASHICORP_TIMER_COUNT
};

struct hashicorp_raft {
    struct raft raft; /* comes first, because Raft's callbacks get a pointer to this struct */
    struct raft_members members; /* comes second: see raft_members_of() */
    struct raft_special special;
    const struct hashicorp_config *config;
    struct raft_config settings; /* what `config` means to Raft's functions */
    bool draining;
    sim_ns lease_check; /* when a leader's next check of its lease is due, on its monotonic clock */
};

/* What a leader knows about each other server. All times are on its own monotonic clock. */
struct hashicorp_peer {
    sim_ns contact;   /* the last answer */
    sim_ns heartbeat; /* when the next heartbeat leaves */
    sim_ns append;    /* when the next AppendEntries leaves, even without new entries */
};

struct hashicorp_peer *hashicorp_peers(const struct raft *r);

extern const struct timing_advice hashicorp_timing[];    /* options.c */
extern const struct member_rules hashicorp_member_rules; /* autopilot.c */

#endif
