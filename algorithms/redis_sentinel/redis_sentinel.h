/* Redis Sentinel: options, messages and state of the Redis servers (server.c) and of the sentinels
 * (sentinel.c, watch.c, failover.c). The servers are the members; the sentinels are services. */
#ifndef CONCLAVE_ALGORITHMS_REDIS_SENTINEL_H
#define CONCLAVE_ALGORITHMS_REDIS_SENTINEL_H

#include "algorithms/shared/lagging_replica.h"
#include "sim/algorithm.h"

extern const struct algorithm redis_sentinel_algorithm;

struct redis_sentinel_config {
    sim_ns down_after, failover_timeout, election_timeout, min_replicas_max_lag;
    sim_ns info_period, publish_period, tilt_period;
    uint32_t sentinels, quorum, parallel_syncs, min_replicas_to_write;
    bool clients_use_wait;
};

/* Whether a master needs replicas to accept writes. Either option turns that off with 0
 * (replication.c, checkGoodReplicasStatus()). */
static inline bool redis_needs_replicas(const struct redis_sentinel_config *c)
{
    return c->min_replicas_to_write > 0 && c->min_replicas_max_lag > 0;
}

enum redis_sentinel_message {
    REDIS_PING,
    REDIS_PONG,
    REDIS_INFO,
    REDIS_INFO_REPLY,
    REDIS_REPLICAOF,
    REDIS_PSYNC,
    REDIS_WRITES,
    SENTINEL_HELLO,
    SENTINEL_IS_MASTER_DOWN,
    SENTINEL_MASTER_DOWN_REPLY,
    SENTINEL_FAILOVER,
    SENTINEL_CLIENTS_ARRIVE,
    REDIS_SENTINEL_MESSAGE_COUNT
};
enum redis_sentinel_timer { REDIS_TIMER_REPLICATION, SENTINEL_TIMER_TICK };

struct redis_question { /* PING, PONG and INFO say nothing; the number is for readers of traces */
    uint32_t number;
};
struct redis_info_reply {
    struct lagging_position position;
    /* for how long a replica has been cut off from its master; -1 s: it never had a connection */
    sim_ns link_down;
    node_id master; /* whom it replicates; itself: it is a master */
    uint32_t run_id;
    bool link_up;
};
struct redis_replicaof { /* REPLICAOF; if `master` is the receiver: REPLICAOF NO ONE */
    uint64_t epoch;      /* of the sentinel's configuration */
    node_id master;
    bool requested; /* an operator asked for this failover */
};
struct sentinel_hello {
    uint64_t current_epoch, config_epoch;
    node_id sentinel, master;
};
struct sentinel_is_master_down { /* SENTINEL IS-MASTER-DOWN-BY-ADDR */
    uint64_t epoch;
    node_id master, candidate; /* NODE_NONE: the sender asks for no vote */
};
struct sentinel_master_down_reply {
    uint64_t epoch; /* of the vote */
    node_id leader; /* the sentinel that has the vote, or NODE_NONE */
    bool down;
};
struct sentinel_failover { /* SENTINEL FAILOVER, an operator's command; or clients arrive */
    node_id master;
};

struct redis_server_durable { /* redis.conf, and the data */
    uint64_t epoch;
    struct lagging_position position;
    node_id master;
};
struct sentinel_durable { /* sentinel.conf */
    uint64_t current_epoch, config_epoch, vote_epoch;
    node_id master;
};
union redis_sentinel_durable {
    struct redis_server_durable server;
    struct sentinel_durable sentinel;
};

/* Times in the past; SENTINEL_NEVER: it has not happened. */
#define SENTINEL_NEVER INT64_MIN

/* ---- A Redis server: server.c ---------------------------------------------------------------- */

struct redis_server {
    const struct redis_sentinel_config *config;
    union redis_sentinel_durable durable;
    node_id self, count;
    uint32_t run_id;     /* random, for the life of the process */
    uint64_t led;        /* the latest epoch in which it accepted writes */
    bool writable;       /* a master that accepts writes: in Conclave's words, it leads */
    bool unannounced;    /* it was promoted, and no sentinel has told the clients yet */
    bool requested;      /* an operator asked for its promotion, and it accepts no writes yet */
    bool link_up;        /* of a replica: connected to its master */
    sim_ns link_lost_at; /* SENTINEL_NEVER: has not been connected since it started */
    sim_ns heard_at;     /* of its master */
    sim_ns sent_at;      /* a master's last message to its replicas */
    sim_ns exits_by;     /* 0: the process does not end */
    bool waits;          /* until its replicas have acknowledged everything, and then it ends */
};

void redis_server_start(struct redis_server *s, struct node *self,
                        const struct redis_sentinel_config *config,
                        const union redis_sentinel_durable *durable);
void redis_server_on_message(struct redis_server *s, struct node *self,
                             const struct message *message);
/* The replication cron, once a second. */
void redis_server_on_timer(struct redis_server *s, struct node *self);
void redis_server_on_disconnect(struct redis_server *s, struct node *self, node_id peer);
void redis_server_on_operation(struct redis_server *s, struct node *self, uint64_t operation);
void redis_server_stop(struct redis_server *s, struct node *self);
struct node_view redis_server_view(const struct redis_server *s);

/* ---- A sentinel ------------------------------------------------------------------------------ */

enum sentinel_reconfiguration : uint8_t {
    RECONF_NONE,
    RECONF_SENT,
    RECONF_IN_PROGRESS,
    RECONF_DONE
};

/* What a sentinel knows of a server or of another sentinel; in its workspace, by node. Times are
 * on its wall clock, as in Redis. */
struct sentinel_instance {
    bool connected, down; /* down: subjectively down */
    sim_ns connected_at, tried_at;
    sim_ns waits_since; /* the oldest PING without an answer; SENTINEL_NEVER: there is none */
    sim_ns pinged_at, answered_at, published_at, down_since;

    /* a server, as INFO says */
    sim_ns informed_at, link_down, role_since, master_since;
    node_id replicates; /* itself: it is a master; NODE_NONE: not known yet */
    uint32_t run_id;
    uint64_t offset;
    enum sentinel_reconfiguration reconfiguration;
    sim_ns reconfigured_at;

    /* another sentinel, as its answers say */
    sim_ns told_at;
    bool agrees; /* sees the master down */
    node_id vote;
    uint64_t vote_epoch;
};

enum failover_state {
    FAILOVER_NONE,
    FAILOVER_WAIT_START,
    FAILOVER_SELECT_REPLICA,
    FAILOVER_PROMOTE,
    FAILOVER_WAIT_PROMOTION,
    FAILOVER_RECONFIGURE_REPLICAS,
    FAILOVER_UPDATE_CONFIG
};

struct sentinel {
    const struct redis_sentinel_config *config;
    union redis_sentinel_durable durable;
    node_id self, servers, total;
    /* Each tick needs these two dozens of times, so each callback looks them up once. */
    sim_ns now; /* on the wall clock */
    struct sentinel_instance *instances;
    node_id voted_for; /* in vote_epoch; forgotten when the process ends */
    uint32_t questions;
    sim_ns previous_tick, tilt_since;       /* SENTINEL_NEVER: acts normally */
    sim_ns idle_until;                      /* so long, ticks have nothing to do unless news come */
    sim_ns shifts_pings_at, shifts_info_at; /* see sentinel_shift_periods(); SIM_FOREVER: done */

    bool objectively_down, requested;
    enum failover_state failover;
    uint64_t failover_epoch;
    sim_ns failover_started, failover_changed;
    node_id promoted; /* or NODE_NONE */
};

static inline struct sentinel_instance *sentinel_instance(const struct sentinel *s, node_id id)
{
    sim_debug_assert(id != s->self);
    return &s->instances[id];
}

/* How long ago something happened; the longest time if it never did. */
static inline sim_ns sentinel_since(const struct sentinel *s, sim_ns then)
{
    return then == SENTINEL_NEVER ? SIM_FOREVER : s->now - then;
}

/* sentinel.c: start, messages, configuration */
void sentinel_start(struct sentinel *s, struct node *self,
                    const struct redis_sentinel_config *config,
                    const union redis_sentinel_durable *durable);
void sentinel_on_message(struct sentinel *s, struct node *self, const struct message *message);
void sentinel_on_tick(struct sentinel *s, struct node *self);
void sentinel_on_disconnect(struct sentinel *s, struct node *self, node_id peer);
/* Begins to watch `master`, and forgets what it knew of the servers. */
void sentinel_switch_master(struct sentinel *s, struct node *self, node_id master);
/* Writes the configuration file. From its promotion on, the new master stands there, as in Redis:
 * else a sentinel that restarts would return to the old one, with the epoch of the new one. */
void sentinel_save(const struct sentinel *s, struct node *self);
void sentinel_order(struct sentinel *s, struct node *self, node_id server, node_id master);

/* watch.c: PING, INFO and hello messages, and who is down */
void sentinel_watch(struct sentinel *s, struct node *self, node_id id);
/* Real sentinels have been running for any time, so each has its own phase of PING and of INFO.
 * The first function draws a time within each first period. The second then sends one extra round,
 * from which the later periods count. */
void sentinel_draw_phases(struct sentinel *s, struct node *self);
void sentinel_shift_periods(struct sentinel *s, struct node *self);
void sentinel_check_down(struct sentinel *s, node_id id);
/* Until when no message to this node is due; SENTINEL_NEVER if the node does not answer. So long,
 * sentinel_watch() has nothing to do, and neither has sentinel_check_down() unless the node is the
 * master. */
sim_ns sentinel_content_until(const struct sentinel *s, node_id id);
void sentinel_on_info(struct sentinel *s, struct node *self, node_id from,
                      const struct redis_info_reply *info);
void sentinel_on_hello(struct sentinel *s, struct node *self, const struct sentinel_hello *m);
/* Tells all about the configuration at the next tick. */
void sentinel_publish_soon(struct sentinel *s);

/* failover.c: votes, and the steps of a failover */
void sentinel_watch_master(struct sentinel *s, struct node *self);
/* As `obstacle` in sim/words.h. */
const char *sentinel_obstacle(const struct sentinel *s, const struct node *self);
/* Whether sentinel_watch_master() has nothing to do while the master answers. */
bool sentinel_trusts_master(const struct sentinel *s);
void sentinel_on_is_master_down(struct sentinel *s, struct node *self, node_id from,
                                const struct sentinel_is_master_down *m);
void sentinel_on_master_down_reply(struct sentinel *s, node_id from,
                                   const struct sentinel_master_down_reply *m);
void sentinel_on_failover_command(struct sentinel *s, struct node *self);

extern const struct algorithm_facts redis_sentinel_facts; /* facts.c */

#endif
