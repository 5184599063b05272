/* Patroni: options, messages and state of the members (member.c, request.c, race.c,
 * synchronous.c), and of the store (store.c). */
#ifndef CONCLAVE_ALGORITHMS_PATRONI_H
#define CONCLAVE_ALGORITHMS_PATRONI_H

#include "algorithms/shared/lagging_replica.h"
#include "algorithms/shared/object_store.h"
#include "sim/algorithm.h"

extern const struct algorithm patroni_algorithm;

#define PATRONI_REPLICATION_PERIOD SECOND /* a replica tells its position */
#define PATRONI_ANSWER_MAX (2 * SECOND)   /* fetch_node_status(), call_failsafe_member() */
#define PATRONI_SYNCHRONOUS_MAX 32u       /* members in synchronous_mode: each has a bit */
#define PATRONI_NO_POSITION UINT64_MAX    /* the status of a member without data */

struct patroni_config {
    sim_ns ttl, loop_wait, retry_timeout;
    uint32_t maximum_lag_on_failover;
    bool failsafe_mode, compare_leader_key, nofailover, failover_priority, ignore_former_leader;
    bool synchronous_mode, synchronous_mode_strict, check_data_directory;
    uint32_t store, store_nodes;
    struct sim_range store_election_timeout;
    sim_ns store_heartbeat_interval;
};

enum patroni_message {
    PATRONI_GET,
    PATRONI_RENEW,
    PATRONI_ACQUIRE,
    PATRONI_RELEASE,
    PATRONI_SYNC,
    PATRONI_CLUSTER,
    PATRONI_STATUS,
    PATRONI_STATUS_REPLY,
    PATRONI_ACK,
    PATRONI_WRITES,
    PATRONI_NOFAILOVER,
    PATRONI_FORWARD, /* between the nodes of a replicated store, like the rest */
    PATRONI_FORWARD_REPLY,
    PATRONI_STORE_REQUEST_VOTE,
    PATRONI_STORE_VOTE,
    PATRONI_STORE_APPEND,
    PATRONI_STORE_APPEND_RESPONSE,
    PATRONI_MESSAGE_COUNT
};
enum patroni_timer {
    PATRONI_TIMER_LOOP,
    PATRONI_TIMER_REQUEST, /* the store has not answered yet */
    PATRONI_TIMER_ASK,     /* members do not answer */
    PATRONI_TIMER_REPLICATION,
    PATRONI_TIMER_SHUTDOWN,
    PATRONI_TIMER_STANDBY, /* a new synchronous standby has had time to catch up */
    PATRONI_TIMER_LEASES,  /* of the store, like the rest: looks for leases that have run out */
    PATRONI_TIMER_STORE_ELECTION,
    PATRONI_TIMER_STORE_HEARTBEAT,
    PATRONI_TIMER_COUNT
};

struct patroni_request { /* to the store: GET, RENEW, ACQUIRE, RELEASE and SYNC */
    uint64_t request;
    uint64_t term;       /* the latest that the member knows, for a store that has lost its data */
    uint64_t last_index; /* of the leader's last write */
    uint32_t revision;   /* SYNC: fails if the store has another one */
    node_id candidate;   /* RELEASE: who shall lead next; SYNC: the standby; or NODE_NONE */
    bool lease_lost;     /* RENEW: the member's lease has run out, and it has a new one */
    bool hands_over;     /* RELEASE: a switchover, and not the end of the process */
    bool is_primary;     /* false: the member promotes its PostgreSQL if it gets the key */
};
struct patroni_cluster { /* what the store knows; as an answer, and after each change to all */
    uint64_t request;    /* 0: nobody asked */
    uint64_t term, last_index;
    uint32_t revision;
    node_id leader;                    /* whom the leader key names, or NODE_NONE */
    node_id released_by, candidate;    /* of a switchover that has not ended, or NODE_NONE */
    node_id sync_leader, sync_standby; /* the key /sync; both can be NODE_NONE */
    uint32_t members; /* synchronous_mode: a bit for each member whose key exists */
    bool granted;
};
struct patroni_status { /* GET /patroni, or POST /failsafe */
    uint64_t request;
    bool failsafe;
};
struct patroni_status_reply {
    uint64_t request, index;
    bool is_primary;
};
struct patroni_forward { /* a node of the store passes a request on to its leader */
    struct patroni_request request;
    uint32_t kind;
    node_id member;
};
struct patroni_forward_reply {
    struct patroni_cluster cluster;
    node_id member; /* NODE_NONE: news for all members */
};
struct patroni_append {
    uint64_t term, index;
    struct patroni_cluster cluster;
};

/* A union in one struct: a member keeps its data, and the store keeps the cluster. */
struct patroni_durable {
    struct lagging_position position;
    struct patroni_cluster cluster;
    struct replica_ballot ballot;
};

/* ---- The store: store.c ---------------------------------------------------------------------- */

struct patroni_store {
    struct object_store shared; /* comes first */
    const struct patroni_config *config;
    struct patroni_durable durable;
    sim_ns expires_at; /* the lease of the leader key */
};

void patroni_store_start(struct patroni_store *s, struct node *self,
                         const struct patroni_config *config,
                         const struct patroni_durable *durable);
void patroni_store_on_message(struct patroni_store *s, struct node *self,
                              const struct message *message);
void patroni_store_on_timer(struct patroni_store *s, struct node *self, enum patroni_timer timer);

/* ---- A member: Patroni and its PostgreSQL ---------------------------------------------------- */

enum patroni_step { /* of the present loop */
                    PATRONI_IDLE,
                    PATRONI_RENEWING,
                    PATRONI_ASKING, /* before a race */
                    PATRONI_ACQUIRING,
                    PATRONI_SYNCING,  /* writes the key /sync */
                    PATRONI_FAILSAFE, /* asks all members whether it may go on without the store */
                    PATRONI_CLOSING,  /* the process ends: first its REST API */
                    PATRONI_STOPPING  /* then PostgreSQL; after that, the key goes back */
};

enum patroni_phase { PATRONI_TRYING, PATRONI_LISTING, PATRONI_SLEEPING };

struct patroni_retry { /* the request whose answer a member waits for */
    enum patroni_message kind;
    node_id standby; /* SYNC */
    uint32_t revision;
    enum patroni_phase phase;
    uint32_t untried;    /* nodes of the store that have not failed in this phase */
    sim_ns timeout;      /* for each of them */
    uint32_t connects;   /* so often each of them is asked for a connection, */
    uint32_t reconnects; /* of which so many times are left after the present one */
    sim_ns connect_by;   /* end of the wait for a connection; SIM_FOREVER: there is one */
    sim_ns until;        /* end of the present attempt or sleep */
    sim_ns delay;        /* of the next sleep */
    sim_ns deadline;
    bool waits_for_watch;
};

struct patroni_stream { /* what a primary knows of a member, also of itself */
    uint64_t position;  /* the index in its latest acknowledgement */
    /* Only in synchronous_mode: */
    sim_ns heard_at; /* 0: it is not connected */
    uint64_t index;  /* of the primary's last write that is on the member's disk */
};

struct patroni_member {
    const struct patroni_config *config;
    struct patroni_durable durable;
    struct patroni_cluster cluster; /* as the member saw it last */
    node_id self, count;
    bool leads;       /* PostgreSQL is a primary */
    bool is_empty;    /* its data directory, after a wipe */
    uint64_t led;     /* the term in which it leads, or has led */
    node_id primary;  /* whom it replicates, or NODE_NONE */
    sim_ns heard_at;  /* of that primary */
    node_id followed; /* whom it has announced, and in which term */
    uint64_t followed_term;
    sim_ns renewed_at; /* 0: this process has not renewed the key yet */
    sim_ns loop_phase; /* by which the first leader shifts its loop; 0 after that */
    enum patroni_step step;
    bool wakes;        /* something changed during the loop: the next one begins at once */
    uint64_t request;  /* number of the latest request; answers to earlier ones are ignored */
    uint32_t missing;  /* members that have not answered */
    node_id candidate; /* of a switchover: who shall lead next */
    bool exits;        /* the process ends when it has given the key back */
    bool refused;      /* a member is a primary, or has more data */
    const char *rival,
        *last_rival; /* why one is better: in this race, and in the last complete one */
    uint32_t server; /* the node of the store that it asks, from 0 */
    bool unanswered; /* by that node, */
    sim_ns asked_at; /* since this time */
    bool *tagged;    /* by member: it has told of its tag `nofailover` */
    struct patroni_retry retry;
    bool watch_closed;      /* and the store has sent nothing since */
    sim_ns failsafe_until;  /* a primary without the store has called less than ttl ago */
    node_id standby;        /* whose acknowledgements the primary waits for, or NODE_NONE */
    uint64_t standby_needs; /* the last write before that began */
};

/* In the workspace: a primary's replicas and streams, and who has answered the questions. */
static inline struct lagging_replica *patroni_replicas(struct node *self)
{
    return node_workspace(self);
}
static inline struct patroni_stream *patroni_streams(const struct patroni_member *m,
                                                     struct node *self)
{
    return (struct patroni_stream *) (void *) (patroni_replicas(self) + m->count);
}
static inline bool *patroni_answered(const struct patroni_member *m, struct node *self)
{
    return (bool *) (patroni_streams(m, self) + m->count);
}

static inline bool patroni_waits_for_store(const struct patroni_member *m)
{
    return m->step == PATRONI_RENEWING || m->step == PATRONI_ACQUIRING
           || m->step == PATRONI_SYNCING;
}

/* member.c */
void patroni_member_start(struct patroni_member *m, struct node *self,
                          const struct patroni_config *config,
                          const struct patroni_durable *durable);
void patroni_member_on_message(struct patroni_member *m, struct node *self,
                               const struct message *message);
void patroni_member_on_timer(struct patroni_member *m, struct node *self, enum patroni_timer timer);
void patroni_member_on_disconnect(struct patroni_member *m, struct node *self, node_id peer);
void patroni_member_on_operation(struct patroni_member *m, struct node *self, uint64_t operation);
void patroni_member_switchover(struct patroni_member *m, struct node *self, node_id candidate);
void patroni_member_stop(struct patroni_member *m, struct node *self);
struct node_view patroni_member_view(const struct patroni_member *m);
void patroni_promote(struct patroni_member *m, struct node *self);
void patroni_demote(struct patroni_member *m, struct node *self, enum step_down_reason why);
void patroni_follow(struct patroni_member *m, struct node *self);
void patroni_end_loop(struct patroni_member *m, struct node *self);
/* The member gives its request up. */
void patroni_lose_store(struct patroni_member *m, struct node *self);

/* request.c */
/* Sends GET or RELEASE once, and waits for no answer. */
void patroni_tell_store(struct patroni_member *m, struct node *self, enum patroni_message kind,
                        node_id candidate);
/* Repeats RENEW, ACQUIRE or SYNC until the store answers, or until patroni_lose_store(). */
void patroni_ask_store(struct patroni_member *m, struct node *self, enum patroni_message kind,
                       node_id standby);
void patroni_on_request_timer(struct patroni_member *m, struct node *self);
/* The store has answered the latest message. False: that was only the request for its list. */
bool patroni_ends_request(struct patroni_member *m, struct node *self);
/* The connection to the member's node of the store has closed. */
void patroni_lose_server(struct patroni_member *m, struct node *self);

/* synchronous.c: only for a primary in synchronous_mode */
void patroni_sync_on_ack(struct patroni_member *m, struct node *self, node_id from,
                         struct lagging_position position);
void patroni_sync_on_disconnect(struct patroni_member *m, struct node *self, node_id peer);
/* Takes the next step towards the best standby, or ends the loop. */
void patroni_review_standby(struct patroni_member *m, struct node *self);

/* race.c: who may take the leader key */
bool patroni_has_nofailover(const struct patroni_member *m, const struct node *self, node_id id);
/* See `obstacle` in sim/words.h. */
const char *patroni_obstacle(const struct patroni_member *m, const struct node *self);
bool patroni_may_lead(const struct patroni_member *m, const struct node *self, node_id id);
/* Whether a member with this position exceeds maximum_lag_on_failover. */
bool patroni_is_lagging(const struct patroni_member *m, uint64_t index);
void patroni_race(struct patroni_member *m, struct node *self);
void patroni_ask_failsafe(struct patroni_member *m, struct node *self);
void patroni_on_status_reply(struct patroni_member *m, struct node *self, node_id from,
                             const struct patroni_status_reply *reply);
/* The member has answered, or never will. */
void patroni_count_answer(struct patroni_member *m, struct node *self, node_id from);
/* The time for the answers is over. */
void patroni_end_questions(struct patroni_member *m, struct node *self);

extern const struct algorithm_facts patroni_facts; /* facts.c */

#endif
