/* MongoDB replica sets, protocol version 1: options, messages and state. */
#ifndef CONCLAVE_ALGORITHMS_MONGODB_MONGODB_H
#define CONCLAVE_ALGORITHMS_MONGODB_MONGODB_H

#include "algorithms/raft/log.h"
#include "algorithms/shared/detector.h"
#include "sim/algorithm.h"
#include "sim/words.h"

extern const struct algorithm mongodb_algorithm;

struct mongodb_config {
    sim_ns election_timeout, heartbeat_interval, heartbeat_timeout;
    uint64_t election_timeout_offset; /* share of the election timeout, in parts of 2^32 */
    sim_ns catchup_timeout;           /* negative: no limit */
    sim_ns catchup_takeover_delay;    /* negative: never */
    sim_ns step_down_period, secondary_catchup_period, noop_interval;
    sim_ns shutdown_timeout;
    uint32_t arbiters;
    struct detector_options detector;
    sim_ns update_position_timeout;
    bool dry_run, election_handoff, chaining, keep_sync_source, close_on_timeout;
};

enum mongodb_message {
    MONGODB_HEARTBEAT,
    MONGODB_HEARTBEAT_RESPONSE,
    MONGODB_REQUEST_VOTES,
    MONGODB_VOTE,
    MONGODB_STEP_UP,
    MONGODB_FETCH,
    MONGODB_BATCH,
    MONGODB_UPDATE_POSITION,
    MONGODB_MESSAGE_COUNT
};
enum mongodb_timer {
    MONGODB_TIMER_ELECTION,
    MONGODB_TIMER_HEARTBEAT,
    MONGODB_TIMER_TAKEOVER,
    MONGODB_TIMER_VOTES,     /* a candidate has waited too long for votes */
    MONGODB_TIMER_LIVENESS,  /* a primary checks which members are silent */
    MONGODB_TIMER_CATCHUP,   /* a new primary has used up catchup_timeout */
    MONGODB_TIMER_SYNC,      /* the sync source is silent */
    MONGODB_TIMER_STEP_DOWN, /* no secondary was ready to take over in time */
    MONGODB_TIMER_NOOP,      /* a primary has written nothing for noop_interval */
    MONGODB_TIMER_SILENCE,   /* a new primary waits for a member that does not answer */
    MONGODB_TIMER_SHUTDOWN,  /* the process ends */
    MONGODB_TIMER_COUNT
};

struct mongodb_optime { /* the position of an operation in the oplog; ordered by term, then index */
    uint32_t term, index;
};

struct mongodb_heartbeat {
    uint64_t term;
    node_id primary; /* as the sender sees it */
};
struct mongodb_heartbeat_response {
    uint64_t term;
    struct mongodb_optime applied;
    node_id primary, sync_source;
    bool is_primary, electable;
};
struct mongodb_request_votes {
    uint64_t term;
    struct mongodb_optime applied;
    uint32_t sequence; /* number of the sender's candidacy */
    bool dry_run;
};
struct mongodb_vote {
    uint64_t term;
    uint32_t sequence;
    bool dry_run, granted;
    uint8_t mark; /* enum vote_mark; only explanations read it */
};
struct mongodb_step_up {
    uint64_t term;
};
struct mongodb_fetch { /* find and getMore: asks for the operations after this one */
    uint64_t term;
    struct mongodb_optime after;
    uint32_t request; /* number of the request; only the answer to the latest one counts */
    bool again;       /* answer at once, even if there are no new operations */
};
struct mongodb_batch { /* operations of one term; or none, if the oplogs differ or nothing is new */
    uint64_t term;
    struct mongodb_optime after; /* the operation before them, or where the oplogs may agree */
    uint32_t operations, operations_term, request;
    struct mongodb_optime committed, last;
    node_id primary;
    bool known;    /* the source has the operation `after` of the request */
    bool snapshot; /* the source no longer has the entries before `committed` */
};
struct mongodb_update_position {
    uint64_t term;
    node_id member;
    struct mongodb_optime durable;
    uint64_t alive; /* one bit for each member that the sender heard within election_timeout */
};

struct mongodb_durable {
    uint64_t vote_term;
    node_id voted_for;
    struct raft_log log;
};

#define MONGODB_NEVER INT64_MIN
#define MONGODB_MEMBERS_MAX 50u

/* What a node knows about another member. */
struct mongodb_member {
    sim_ns asked_at; /* when the present attempt to reach it began; MONGODB_NEVER: there is none */
    sim_ns heard_at; /* latest sign that it is alive, from it or another member; or MONGODB_NEVER */
    sim_ns denied_until; /* this node does not sync from it before that time */
    sim_ns pinged_at;    /* when the latest heartbeat to it left */
    sim_ns ping;         /* mean round trip of the heartbeats; 0: not known */
    uint64_t term;
    struct mongodb_optime applied; /* from its last heartbeat or batch */
    struct mongodb_optime durable; /* from its last reported position */
    struct mongodb_optime awaits;  /* it waits for the operations after this one, */
    uint32_t request;              /* with this request */
    node_id sync_source;
    bool up, stale, is_primary, electable;
    bool updated;     /* since this node became primary, it has answered or is known to be down */
    bool rests;       /* the last attempt failed: the next round of heartbeats leaves it out */
    uint8_t failures; /* connections that were closed or refused in the present attempt */
    bool awaiting;
    bool answered, granted; /* its vote in this node's candidacy */
};

enum mongodb_reason : uint8_t {
    MONGODB_ELECTION_TIMEOUT,
    MONGODB_PRIORITY_TAKEOVER,
    MONGODB_CATCHUP_TAKEOVER,
    MONGODB_STEP_UP_REQUEST
};
enum mongodb_mode { MONGODB_SECONDARY, MONGODB_CATCHING_UP, MONGODB_WRITABLE };

struct mongodb {
    const struct mongodb_config *config;
    struct mongodb_durable durable;
    uint64_t term;
    sim_ns step_down_until;
    node_id self, count, primary, sync_source;
    node_id required;              /* the dry run fails without this member's vote; or NODE_NONE */
    node_id handoff_target;        /* the successor that an operator named, or NODE_NONE */
    struct mongodb_optime fetched; /* the next fetch asks for the operations after this one */
    uint32_t sequence;
    uint32_t closed; /* connections to the sync source that have closed since its last batch */
    sim_ns fetch_fails_at;   /* unless the sync source answers before */
    bool fetch_restarted;    /* since the last batch */
    node_id reported_to;     /* has not answered the latest report of the position; or NODE_NONE */
    sim_ns report_fails_at;  /* unless it answers before */
    uint32_t request, taken; /* numbers of the latest fetch, and of the latest answered one */
    uint8_t role, mode, reason;
    enum mongodb_reason takeover; /* of the scheduled takeover; 0: none */
    bool stepping_down, stopping; /* stopping: it hands over, and then answers until it ends */
    struct detector detector;
    sim_ns rhythm; /* time between the latest heartbeats and the next ones */
    /* The first election of a real set lies any time back. So the seed shifts these timers once,
     * on all members by the same time. */
    sim_ns heartbeat_shift, noop_shift;
    bool is_shifted, was_shifted; /* the present interval of heartbeats, and the one before */
    struct mongodb_member members[]; /* the memory of `detector` lies behind them */
};

static inline bool mongodb_is_arbiter(const struct mongodb *m, node_id id)
{
    return id >= m->count - m->config->arbiters;
}

/* Whether the member holds data and has a priority with which it may become primary.
 *
 * Differs from MongoDB: all priorities are one lower. So 0, a scenario's default, is MongoDB's
 * default 1, and a negative priority is MongoDB's 0. */
static inline bool mongodb_may_lead(const struct mongodb *m, const struct node *self, node_id id)
{
    sim_assert(id < m->count);
    return !mongodb_is_arbiter(m, id) && node_priority(self, id) >= 0;
}

/* The random part of a timeout is less than this number of milliseconds. */
static inline uint64_t mongodb_offsets(const struct mongodb_config *c, sim_ns timeout)
{
    sim_assert(timeout >= 0);
    uint64_t half = UINT64_C(1) << 31;
    if (c->detector.timeouts == DETECTOR_FIXED)
        return 0;
    return ((uint64_t) (timeout / MILLISECOND) * c->election_timeout_offset + half) >> 32;
}

static inline bool mongodb_before(struct mongodb_optime a, struct mongodb_optime b)
{
    return a.term != b.term ? a.term < b.term : a.index < b.index;
}

static inline bool mongodb_same(struct mongodb_optime a, struct mongodb_optime b)
{
    return a.term == b.term && a.index == b.index;
}

static inline struct mongodb_optime mongodb_last(const struct mongodb *m)
{
    const struct raft_log *log = &m->durable.log;
    return (struct mongodb_optime) {raft_log_last_term(log), raft_log_last(log)};
}

/* mongodb.c: members and terms */
/* There is a sign that member `id` is alive. */
void mongodb_touch(struct mongodb *m, struct node *self, node_id id);
/* Enters `term` as a secondary, if it is later than the present term. */
void mongodb_update_term(struct mongodb *m, struct node *self, uint64_t term);
/* Becomes a secondary in `term`. `why` only matters if this node was the primary. */
void mongodb_follow(struct mongodb *m, struct node *self, uint64_t term, enum step_down_reason why);

/* heartbeat.c */
/* The primary of the present term, as the heartbeats show it; or NODE_NONE. */
node_id mongodb_seen_primary(const struct mongodb *m);
/* Sends one to each member now, and sets the timer for the next round. An attempt that is under way
 * goes on, and does not get more time. */
void mongodb_send_heartbeats(struct mongodb *m, struct node *self);
void mongodb_on_heartbeat_timer(struct mongodb *m, struct node *self);
void mongodb_on_heartbeat(struct mongodb *m, struct node *self, node_id from,
                          const struct mongodb_heartbeat *h);
void mongodb_on_heartbeat_response(struct mongodb *m, struct node *self, node_id from,
                                   const struct mongodb_heartbeat_response *h);
/* For a primary that catches up: sets a timer for the end of the oldest attempt. */
void mongodb_arm_silence(struct mongodb *m, struct node *self);
void mongodb_on_silence(struct mongodb *m, struct node *self);
void mongodb_on_disconnect(void *state, struct node *self, node_id peer);

/* election.c */
/* Whether this node may become a candidate now. */
bool mongodb_electable(const struct mongodb *m, const struct node *self);
/* Draws a new election timeout: after each sign that the primary is alive, in a new term, and after
 * each attempt to become a candidate. */
void mongodb_arm_election(struct mongodb *m, struct node *self);
/* There is a sign that the primary is alive. `from`: the member that sent it, which may be the
 * primary itself. `heartbeat`: it comes at regular times. */
void mongodb_hear_primary(struct mongodb *m, struct node *self, node_id from, bool heartbeat);
/* Becomes a candidate, if the member is electable and the reason still holds. */
void mongodb_campaign(struct mongodb *m, struct node *self, enum mongodb_reason reason);
/* A candidate is a secondary again. */
void mongodb_lose(struct mongodb *m, struct node *self);
void mongodb_consider_takeover(struct mongodb *m, struct node *self);
void mongodb_cancel_takeover(struct mongodb *m, struct node *self);
void mongodb_on_request_votes(struct mongodb *m, struct node *self, node_id from,
                              const struct mongodb_request_votes *v);
void mongodb_on_vote(struct mongodb *m, struct node *self, node_id from,
                     const struct mongodb_vote *v);
void mongodb_arm_liveness(struct mongodb *m, struct node *self);
void mongodb_check_liveness(struct mongodb *m, struct node *self);
/* An operator asks the primary to step down in favour of `target`. NODE_NONE: of any secondary. */
void mongodb_begin_step_down(struct mongodb *m, struct node *self, node_id target);
/* The process was told to end. */
void mongodb_begin_shutdown(struct mongodb *m, struct node *self);
void mongodb_end_shutdown(struct mongodb *m, struct node *self);
/* Steps down as soon as a secondary can take over. */
void mongodb_try_step_down(struct mongodb *m, struct node *self);
void mongodb_give_up_step_down(struct mongodb *m);
void mongodb_yield_if_loaded(struct mongodb *m, struct node *self);

/* oplog.c */
void mongodb_begin_catchup(struct mongodb *m, struct node *self);
void mongodb_check_catchup(struct mongodb *m, struct node *self);
void mongodb_end_catchup(struct mongodb *m, struct node *self);
void mongodb_choose_sync_source(struct mongodb *m, struct node *self);
void mongodb_sync_timeout(struct mongodb *m, struct node *self);
/* Member `id` answers, or its process has ended: no report of the position waits for it. */
void mongodb_end_report(struct mongodb *m, struct node *self, node_id id);
/* Adds the position to the answer to a heartbeat of `to`, if no report can carry it. */
void mongodb_answer_with_position(struct mongodb *m, struct node *self, node_id to);
void mongodb_source_closed(struct mongodb *m, struct node *self);
void mongodb_write_noop(struct mongodb *m, struct node *self);
void mongodb_fetch_again(struct mongodb *m, struct node *self);
void mongodb_on_fetch(struct mongodb *m, struct node *self, node_id from,
                      const struct mongodb_fetch *f);
void mongodb_on_batch(struct mongodb *m, struct node *self, node_id from,
                      const struct mongodb_batch *b);
void mongodb_on_update_position(struct mongodb *m, struct node *self, node_id from,
                                const struct mongodb_update_position *u);
void mongodb_on_operation(void *state, struct node *self, uint64_t operation);
/* How many members must hold an operation before it is committed. */
uint32_t mongodb_write_majority(const struct mongodb *m);
/* election.c: the fault `campaign`. A member that can never be primary does nothing. */
void mongodb_on_campaign(void *state, struct node *self);

extern const struct algorithm_facts mongodb_facts; /* facts.c */

#endif
