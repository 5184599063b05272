/* Changes of the members, one server at a time (thesis, chapter 4). A configuration is an entry of
 * the log. By the thesis, a server acts on the newest one in its log; in etcd, on the newest one
 * that it knows to be committed. Only runs whose members can change use this file. */
#ifndef CONCLAVE_ALGORITHMS_RAFT_MEMBERS_H
#define CONCLAVE_ALGORITHMS_RAFT_MEMBERS_H

#include "algorithms/raft/raft.h"
#include "sim/members.h"

struct raft_configuration {
    uint32_t index; /* of its entry; 0: the first members */
    struct member_set set;
    /* Removed servers that the cluster remembers: etcd keeps them out, autopilot looks for them. */
    uint32_t former;
};

/* The log has no contents, so its configurations lie beside it. The first one is committed. A
 * server may store a third one before it has noticed that the second one is committed. */
#define RAFT_CONFIGURATIONS_MAX 3u
struct raft_configurations {
    uint64_t count;
    struct raft_configuration list[RAFT_CONFIGURATIONS_MAX];
};

/* AppendEntries and InstallSnapshot, if they may contain a configuration. */
struct append_members {
    struct append_entries append;
    struct raft_configurations configurations; /* all of the leader's log */
};
struct snapshot_members {
    struct install_snapshot snapshot;
    struct raft_configurations configurations;
};
/* Only for autopilot: `origin` asks whether `target` is alive, directly or through a third
 * server. */
struct gossip_probe {
    uint64_t term; /* 0: gossip has no terms */
    node_id origin, target;
    bool is_answer;
};
enum raft_member_message {
    APPEND_MEMBERS = RAFT_MESSAGE_COUNT,
    SNAPSHOT_MEMBERS,
    GOSSIP_PROBE,
    RAFT_MEMBER_MESSAGE_END
};

/* Lies right behind struct raft, so that node_persist() writes `log` with the durable state. */
struct raft_members {
    struct raft_configurations log;
    const struct raft_configurations *offered; /* by the message that is being handled, or NULL */
    struct member_set set;                     /* on which this server acts */
    uint32_t peers;                            /* to which a leader sends its log */
    node_id newcomer;   /* catches up before it gets a vote (thesis 4.2.1); or NODE_NONE */
    uint32_t round_end; /* the newcomer's present round ends with this entry */
    sim_ns round_began, round_took; /* all times are on the own monotonic clock */
    uint64_t announced_term;        /* in which this leader has announced the committed set */
    sim_ns leads_since;             /* NEVER_HEARD: it does not lead */
    struct raft_contact {
        sim_ns last;  /* message from that server, or NEVER_HEARD */
        sim_ns since; /* it is connected without a break; SIM_FOREVER: the connection has closed */
    } contacts[CHANGING_NODES_MAX];
};
static_assert(offsetof(struct raft, durable) + sizeof(struct raft_durable) == sizeof(struct raft),
              "the configurations continue the durable state");

static inline const struct raft_members *raft_members_seen(const struct raft *r)
{
    sim_debug_assert(r->members_change);
    return (const struct raft_members *) (const void *) (r + 1);
}

static inline struct raft_members *raft_members_of(struct raft *r)
{
    sim_debug_assert(r->members_change);
    return (struct raft_members *) (void *) (r + 1);
}

/* ---- For all runs ---------------------------------------------------------------------------- */

static inline bool raft_is_voter(const struct raft *r, node_id id)
{
    return !r->members_change || member_is_in(raft_members_seen(r)->set.voters, id);
}

/* How many votes the server has. */
static inline uint64_t raft_weight(const struct raft *r, const struct node *self, node_id id)
{
    return r->members_change ? raft_is_voter(r, id) : quorum_weight(&r->config->quorum, self, id);
}

/* Whether a leader sends its log to this server. */
static inline bool raft_is_peer(const struct raft *r, node_id id)
{
    return id != r->self && (!r->members_change || member_is_in(raft_members_seen(r)->peers, id));
}

/* ---- members.c: the configurations in the log ------------------------------------------------ */

static inline const struct raft_configuration *raft_newest_members(const struct raft *r)
{
    const struct raft_configurations *log = &raft_members_seen(r)->log;
    return &log->list[log->count - 1];
}

/* Call this before raft_on_start(). */
void raft_members_begin(struct raft *r, struct node *self, const void *durable);
/* Lets `handle` see the message as one of a cluster with fixed members. */
void raft_members_receive(struct raft *r, struct node *self, const struct message *m,
                          void (*handle)(void *, struct node *, const struct message *));
/* Acts on what has changed in the log. Call this at the end of each callback. */
void raft_members_apply(struct raft *r, struct node *self);
bool raft_members_may_campaign(const struct raft *r);
/* For all runs: whether the configuration lets this server become a candidate. */
static inline bool raft_is_eligible(const struct raft *r)
{
    return !r->members_change || raft_members_may_campaign(r);
}

/* Both send the message with the configurations, and return true, if it may contain one. */
bool raft_members_send_entries(struct raft *r, struct node *self, node_id to,
                               const struct append_entries *m);
bool raft_members_send_snapshot(struct raft *r, struct node *self, node_id to,
                                const struct install_snapshot *m);
/* A follower has replaced all entries after `kept` by the leader's entries up to `last`. */
void raft_members_stored(struct raft *r, uint32_t kept, uint32_t last);

/* MEMBER_ANSWER_ACCEPTED if this leader may begin a change now; else why it must wait. */
enum member_answer raft_members_ready(const struct raft *r);
/* A leader that is ready appends a configuration. */
enum member_answer raft_members_append(struct raft *r, struct node *self, struct member_set set,
                                       uint32_t former);

/* ---- operator.c: what the servers of the thesis and of etcd answer to an operator ------------ */

extern const struct member_rules raft_member_rules;

#endif
