/* ZooKeeper's fast leader election, and the parts of Zab that make the elected server a leader:
 * options, messages and state (apache/zookeeper: FastLeaderElection, Leader, LearnerHandler,
 * Learner). */
#ifndef CONCLAVE_ALGORITHMS_FAST_LEADER_ELECTION_FAST_LEADER_ELECTION_H
#define CONCLAVE_ALGORITHMS_FAST_LEADER_ELECTION_FAST_LEADER_ELECTION_H

#include "algorithms/raft/log.h"
#include "algorithms/shared/detector.h"
#include "sim/algorithm.h"

extern const struct algorithm fast_leader_election_algorithm;

struct fle_config {
    sim_ns tick_time;
    uint32_t init_limit, sync_limit; /* in ticks */
    sim_ns finalize_wait, min_notification_interval, max_notification_interval;
    sim_ns leader_connect_delay, retransmission;
    struct counts_option initial_zxid;
    struct detector_options detector; /* only phi accrual's options */
    sim_ns sync_time, exit_delay, election_connect_timeout;
};

enum fle_message {
    FLE_NOTIFICATION,
    FLE_FOLLOWER_INFO,
    FLE_LEADER_INFO,
    FLE_ACK_EPOCH,
    FLE_NEW_LEADER,
    FLE_ACK_NEW_LEADER,
    FLE_UP_TO_DATE,
    FLE_PROPOSAL,
    FLE_ACK,
    FLE_COMMIT,
    FLE_PING,
    FLE_CLOSED,
    FLE_FLUSHED,
    FLE_CONNECT,
    FLE_MESSAGE_COUNT
};
enum fle_timer {
    FLE_TIMER_NOTIFICATION, /* time to repeat the vote, or, with a quorum, to decide */
    FLE_TIMER_LIMIT,        /* initLimit or syncLimit is over */
    FLE_TIMER_TICK,         /* of a leader, twice per tick */
    FLE_TIMER_RESEND,       /* of a follower that waits for its leader's next message */
    FLE_TIMER_EXIT          /* exit_delay is over */
};

enum fle_state : uint32_t { FLE_LOOKING, FLE_FOLLOWING, FLE_LEADING };

/* What a server proposes, or has decided. The vote of a follower names its leader. */
struct fle_vote {
    uint64_t peer_epoch, round; /* round: the logical clock of its election */
    node_id leader;
    uint32_t zxid_epoch, zxid;
    enum fle_state state; /* of the sender */
    bool again;           /* a repetition, because no answer came */
};

/* Messages between a follower and its leader. `connection` is the time at which the follower opened
 * the connection, on its own clock. */
struct fle_epoch {
    uint64_t connection, epoch;
};
struct fle_ack_epoch {
    uint64_t connection, epoch, current_epoch;
    uint32_t zxid_epoch, zxid;
    bool counts; /* the follower had not accepted this epoch before */
};
struct fle_history { /* the leader's whole log, of which only positions matter */
    uint64_t connection, epoch;
    uint32_t last, committed;
    struct raft_whole_log log;
};
struct fle_proposal { /* the entries after `previous`, up to `last` */
    uint64_t connection, epoch;
    uint32_t previous, last, committed;
};
struct fle_position {
    uint64_t connection, epoch;
    uint32_t last, committed;
};
struct fle_closed {
    uint64_t connection;
    bool refused; /* the sender does not lead */
};
struct fle_flushed { /* to itself */
    uint64_t epoch;
    uint32_t last;
};

struct fle_durable { /* acceptedEpoch, currentEpoch, and the log */
    uint64_t accepted_epoch, current_epoch;
    struct raft_log log;
};

enum fle_phase {
    FLE_DISCOVERY,       /* a leader waits for followers; a follower for the new epoch */
    FLE_EPOCH_ACK,       /* a leader waits for their ACKEPOCH; a follower has sent it */
    FLE_SYNCHRONIZATION, /* NEWLEADER is out; a follower has taken the leader's log */
    FLE_BROADCAST
};

/* How far a follower is with its leader's data, if that takes time. */
enum fle_copy : uint8_t { FLE_COPY_NOT_BEGUN, FLE_COPY_RUNS, FLE_COPY_DONE };

struct fle {
    const struct fle_config *config;
    struct fle_durable durable;
    struct fle_vote proposal; /* while it looks for a leader */
    struct fle_vote decision; /* while it follows or leads */
    uint64_t round;           /* logicalclock: not durable */
    uint64_t connection, epoch, history_epoch;
    sim_ns notification_wait, resend_after;
    node_id self, count, leader;
    uint32_t flushed, attempts;
    uint8_t state, phase;
    bool finalizing, candidate;
    bool exiting;             /* it does nothing any more, but its connections are still open */
    bool flushing, unflushed; /* a write is under way; more must be written after it */
    bool ack_counts;          /* it had not accepted its leader's epoch before */
    enum fle_copy copy;
    struct detector detector;
    sim_ns room[]; /* memory that `detector` uses */
};

/* State that only a server that looks for a leader, or leads, needs. */
struct fle_workspace {
    uint64_t summary_epoch; /* of the leader's history before it led */
    uint32_t tick, halves;
    struct fle_peer {
        struct fle_vote vote;    /* recvset: votes of this round */
        struct fle_vote outside; /* outofelection: votes of servers that follow or lead */
        uint64_t connection;
        uint32_t match; /* last entry that is durable on that server */
        /* the leader's last entry at the last ping, and at the ping before */
        uint32_t pinged, offered;
        /* last tick at which the latest message of this server still counts */
        uint64_t deadline;
        /* SyncLimitCheck: a proposal that this follower has not acknowledged, and the latest one
         * after it. The index is 0 if there is none. */
        struct fle_pending {
            sim_ns sent_at;
            uint32_t index;
        } awaited, latest;
        bool voted, voted_outside;
        /* steps that this follower has completed */
        bool connected, joined, greeted, accepted, synced;
    } peers[];
};

static inline struct fle_workspace *fle_work(struct node *self)
{
    return node_workspace(self);
}
static inline sim_ns fle_ticks(const struct fle *f, uint32_t ticks)
{
    sim_assert(ticks > 0);
    return sim_times(f->config->tick_time, ticks);
}
/* Whether `weight` is more than half of all weights. */
static inline bool fle_is_quorum(const struct fle *f, const struct node *self, uint64_t weight)
{
    uint64_t total = 0;
    for (node_id id = 0; id < f->count; id++)
        total += node_weight(self, id);
    sim_assert(weight <= total);
    return 2 * weight > total;
}

/* round.c: looking for a leader. */
void fle_look(struct fle *f, struct node *self);
void fle_on_notification(struct fle *f, struct node *self, node_id from, const struct fle_vote *n);
void fle_on_notification_timer(struct fle *f, struct node *self);

/* leader.c */
void fle_begin_leading(struct fle *f, struct node *self);
/* Ends the leadership if it had begun, and tells no follower. */
void fle_stop_serving(struct fle *f, struct node *self, enum step_down_reason why);
/* Closes every connection, and ends the leadership if it had begun. */
void fle_end_leading(struct fle *f, struct node *self, enum step_down_reason why);
void fle_on_follower_info(struct fle *f, struct node *self, node_id from,
                          const struct fle_epoch *m);
void fle_on_ack_epoch(struct fle *f, struct node *self, node_id from,
                      const struct fle_ack_epoch *m);
void fle_on_ack_new_leader(struct fle *f, struct node *self, node_id from,
                           const struct fle_position *m);
void fle_on_ack(struct fle *f, struct node *self, node_id from, const struct fle_position *m);
void fle_on_pong(struct fle *f, struct node *self, node_id from, const struct fle_position *m);
void fle_on_learner_closed(struct fle *f, struct node *self, node_id from,
                           const struct fle_closed *m);
void fle_on_learner_gone(struct fle *f, struct node *self, node_id from);
void fle_on_leader_flushed(struct fle *f, struct node *self);
void fle_on_tick(struct fle *f, struct node *self);
void fle_on_operation(void *state, struct node *self, uint64_t operation);

/* follower.c */
void fle_begin_following(struct fle *f, struct node *self, node_id leader);
void fle_on_leader_info(struct fle *f, struct node *self, const struct fle_epoch *m);
void fle_on_new_leader(struct fle *f, struct node *self, const struct fle_history *m);
void fle_on_up_to_date(struct fle *f, struct node *self, const struct fle_position *m);
void fle_on_proposal(struct fle *f, struct node *self, const struct fle_proposal *m);
void fle_on_commit(struct fle *f, struct node *self, const struct fle_position *m, bool ping);
void fle_on_leader_closed(struct fle *f, struct node *self, const struct fle_closed *m);
void fle_on_leader_gone(struct fle *f, struct node *self);
void fle_on_follower_flushed(struct fle *f, struct node *self);
void fle_on_resend(struct fle *f, struct node *self);
void fle_leave_leader(struct fle *f, struct node *self);

/* fast_leader_election.c: writes the log to disk. One write runs at a time; later entries wait for
 * the next one. */
void fle_flush(struct fle *f, struct node *self);

extern const struct algorithm_facts fast_leader_election_facts; /* facts.c */

#endif
