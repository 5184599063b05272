/* Techniques that are not in the paper: timeouts that adapt to the network, a circuit breaker
 * against election storms, priorities, and load. All of them are options, and off by default. */
#ifndef CONCLAVE_ALGORITHMS_RAFT_TIMING_H
#define CONCLAVE_ALGORITHMS_RAFT_TIMING_H

#include "algorithms/raft/raft.h"

/* What a leader knows about a follower if dynatune or load_aware is on. The paths lie behind the
 * peers in the workspace. */
struct raft_path {
    sim_ns due;          /* when the next heartbeat leaves */
    sim_ns interval;     /* time between two heartbeats; 0: the default */
    sim_ns round_trip;   /* latest measurement, until the next heartbeat reports it; 0: none */
    sim_ns answered;     /* when the newest answered heartbeat left; or NEVER_HEARD */
    uint32_t number;     /* of the last heartbeat */
    uint32_t load;       /* thousandths */
    sim_ns load_until;   /* when that report expires; 0: there is none */
    uint32_t owed_index; /* the end of the leader's log when it last tried to hand over to it */
};

/* Where the paths begin in the workspace, in bytes. */
static inline size_t raft_paths_offset(size_t nodes)
{
    size_t peers = sizeof(struct raft_workspace) + nodes * sizeof(struct raft_peer);
    size_t offset = (peers + _Alignof(struct raft_path) - 1) / _Alignof(struct raft_path)
                    * _Alignof(struct raft_path);
    sim_assert(offset >= peers);
    return offset;
}

/* Whether these options need a struct raft_path for each follower. */
bool raft_has_paths(const struct raft_config *c);
/* The size of a struct raft_extras with its estimates; 0: these options need none. */
size_t raft_extras_size(const struct raft_config *c);
/* Prepares the options of this file when the process starts. The struct raft_extras lies behind
 * the struct raft, unless `extras` already points elsewhere. */
void raft_timing_begin(struct raft *r, struct node *self);

/* How long this server waits for its leader, or for votes. Only with the rule uses_detector. */
sim_ns raft_detector_timeout(struct raft *r, struct node *self);
/* A follower that heard from its leader within this time assumes that the leader is alive. */
sim_ns raft_base_timeout(const struct raft *r);
/* Whether this server may become a candidate now. False: the circuit breaker holds it back, and the
 * election timer is set for the next attempt. */
bool raft_may_campaign(struct raft *r, struct node *self);
/* How long a leader goes on without answers from a quorum (check_quorum). */
sim_ns raft_check_period(const struct raft *r);

/* A message arrived from the leader `from`, as part of its broadcast `round` (0: not known). */
void raft_timing_heard(struct raft *r, struct node *self, node_id from, uint32_t round);
/* A new leader knows nothing about its followers yet. */
void raft_begin_paths(struct raft *r, struct node *self);
/* Sends Dynatune's heartbeats to the followers whose next heartbeat is due. */
void raft_tuned_beat(struct raft *r, struct node *self);
/* Handles the messages that are not in the paper: Dynatune's heartbeats, and reports of load. */
void raft_on_timing_message(struct raft *r, struct node *self, const struct message *m);
/* A busy leader hands over to the least busy follower, if there is one below the threshold. */
void raft_yield_if_loaded(struct raft *r, struct node *self);

#endif
