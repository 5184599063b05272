/* hashicorp/raft: options, timers and state. Messages, votes and logs are those of raft/. */
#ifndef CONCLAVE_ALGORITHMS_HASHICORP_RAFT_H
#define CONCLAVE_ALGORITHMS_HASHICORP_RAFT_H

#include "algorithms/raft/members.h"

extern const struct algorithm hashicorp_raft_algorithm;

struct hashicorp_config {
    sim_ns heartbeat_timeout, election_timeout, leader_lease_timeout, commit_timeout;
    sim_ns retransmission, failure_wait;
    bool pre_vote, stop_transfers, cap_heartbeat_backoff;
    uint32_t restart_multiplier;
    sim_ns stop_drain;
    bool autopilot, cleanup_dead_servers, gossip;
    uint32_t min_quorum;
    sim_ns autopilot_interval, dead_server_after, last_contact_threshold, server_stabilization_time;
    uint64_t timers_first; /* parts of 2^32 */
};

/* options.c */
extern const struct field hashicorp_options[20];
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
    struct raft_extras extras;
    const struct hashicorp_config *config;
    struct raft_config settings; /* what `config` means to Raft's functions */
    bool draining;
};

/* What a leader knows about each other server. All times are on its own monotonic clock. */
struct hashicorp_peer {
    sim_ns contact;   /* the last answer */
    sim_ns heartbeat; /* when the next heartbeat leaves */
    sim_ns append;    /* when the next AppendEntries leaves, even without new entries */
    uint32_t heartbeat_failures, append_failures; /* in a row */
    bool awaits_heartbeat, awaits_append;         /* one has left, and has no answer yet */
    bool backs_off;                               /* no AppendEntries leaves before `append` */
    bool is_triggered;                            /* new entries came since the back-off began */
};

/* randomTimeout(): from `least` to twice that. */
static inline struct sim_range hashicorp_random_timeout(sim_ns least)
{
    sim_assert(least > 0);
    return (struct sim_range){least, sim_times(least, 2) - 1};
}

/* replication.c: only for a leader. */
struct hashicorp_peer *hashicorp_peers(const struct raft *r);
void hashicorp_begin_replication(struct hashicorp_raft *h, struct node *self);
/* The log has a new entry. */
void hashicorp_replicate(struct hashicorp_raft *h, struct node *self);
void hashicorp_on_heartbeat_timer(struct hashicorp_raft *h, struct node *self);
void hashicorp_on_response(struct hashicorp_raft *h, struct node *self, node_id from,
                           const struct append_response *m);
/* The connection to a follower has closed, or was refused. */
void hashicorp_on_failure(struct hashicorp_raft *h, struct node *self, node_id id);

extern const struct timing_advice hashicorp_timing[];    /* options.c */
extern const struct member_rules hashicorp_member_rules; /* autopilot.c */

extern const struct algorithm_facts hashicorp_raft_facts; /* facts.c */

#endif
