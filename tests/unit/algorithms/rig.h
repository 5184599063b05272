/* A rig for algorithms without a world: it implements the node_*() calls of sim/algorithm.h as a
 * recorder, for one node or several, and hands messages on only when a test says so.
 *
 *     struct rig *b = rig_create(&raft_algorithm, 3);
 *     rig_set(b, "pre_vote", "true");
 *     rig_start_all(b);
 *     rig_fire(b, 0, TIMER_ELECTION);
 *     expect_sent(b, 0, 1, REQUEST_VOTE, struct request_vote, .term = 1);
 *
 * There is no network and no latency: what a node sends lies in `sent` until rig_settle() or
 * rig_run() delivers it, in the order of sending, over links that are not cut. Nothing fires by
 * itself except inside rig_run(). A broken use ends the test with a message. */
#ifndef CONCLAVE_TESTS_ALGORITHMS_RIG_H
#define CONCLAVE_TESTS_ALGORITHMS_RIG_H

#include "sim/algorithm.h"

enum announcement_kind {
    ANNOUNCED_PRE_CAMPAIGN,
    ANNOUNCED_CAMPAIGN,
    ANNOUNCED_VOTE,
    ANNOUNCED_LEAD,
    ANNOUNCED_FOLLOW,
    ANNOUNCED_STEP_DOWN
};

struct announcement {
    node_id node;
    enum announcement_kind kind;
    uint64_t term;
    node_id peer; /* the candidate of a vote, or the followed leader; else NODE_NONE */
    int reason;   /* enum campaign_reason or enum step_down_reason; else 0 */
};

struct sent_message {
    node_id from, to;
    unsigned kind;
    bool delivered; /* rig_settle() has delivered the message, or a cut link has dropped it */
    _Alignas(8) unsigned char body[MESSAGE_BODY_MAX];
};

struct finished_operation {
    node_id node;
    uint64_t operation;
    bool committed;
};

struct logged_operation { /* an operation that waits for an answer */
    node_id node;
    uint64_t operation, index;
};

#define RIG_NODES_MAX 16u
#define RIG_TIMERS_MAX 32u

struct rig {
    const struct algorithm *algorithm;
    unsigned members, total; /* total: members and services */
    struct node *nodes;      /* `total` nodes; see rig_node.h */
    sim_ns now;            /* time of the rig; a node's clock is this time plus the node's offset */
    bool sync_at_once;     /* every persist is durable at once; default true */
    uint64_t random_state; /* state of node_random(); see also draw_least */
    bool draw_least;       /* node_random() gives 0 and node_random_range() the minimum */
    bool cut[RIG_NODES_MAX][RIG_NODES_MAX]; /* [from][to] */

    struct rig_guest *guest; /* if the algorithm runs another one inside: data about both */

    struct sent_message *sent;
    size_t sent_count, sent_capacity;
    size_t own_first; /* no earlier message still waits for the node that sent it to itself */
    struct announcement *announced;
    size_t announced_count, announced_capacity;
    struct finished_operation *finished;
    size_t finished_count, finished_capacity;
    struct logged_operation *logged;
    size_t logged_count, logged_capacity;
};

/* ---- Setting up: before the first rig_start() ---------------------------------------------- */

/* All options have their default values. They determine the number of services. */
struct rig *rig_create(const struct algorithm *algorithm, unsigned members);
void rig_destroy(struct rig *b);

/* Set an option of all nodes, or of one node. The text is that of a scenario. */
void rig_set(struct rig *b, const char *option, const char *text);
void rig_set_of(struct rig *b, node_id node, const char *option, const char *text);
/* Sets an option of the algorithm that runs inside this one, for all nodes. Before that, set the
 * regions, and then select the inner algorithm by rig_set(). */
void rig_set_guest(struct rig *b, const char *option, const char *text);
/* The node's own config struct, which the test can fill. */
void *rig_config(struct rig *b, node_id node);

void rig_set_priority(struct rig *b, node_id node, int32_t priority);
void rig_set_weight(struct rig *b, node_id node, uint32_t weight);
void rig_set_region(struct rig *b, node_id node, uint32_t region);
/* can change at any time */
void rig_set_load(struct rig *b, node_id node, uint32_t thousandths);

/* ---- Processes and their disks --------------------------------------------------------------- */

void rig_start(struct rig *b, node_id node); /* with the last durable state, if there is one */
void rig_start_all(struct rig *b);
/* Loses the state, timers, workspace, unsynced writes, and messages that wait for these writes. */
void rig_crash(struct rig *b, node_id node);
void rig_restart(struct rig *b, node_id node); /* crashes a running node first */
void rig_wipe(struct rig *b, node_id node);    /* empties the disk; the node must be down */
bool rig_is_up(const struct rig *b, node_id node);

/* Without sync_at_once: makes all writes of the node durable, and sends the messages that
 * waited. */
void rig_sync(struct rig *b, node_id node);
/* From now on, node_sync_left() returns `left` on this node. */
void rig_occupy_disk(struct rig *b, node_id id, sim_ns left);
/* The number of writes that were not durable at once. With sync_at_once: the number of all
 * writes. */
unsigned rig_persist_count(const struct rig *b, node_id node);
/* The durable state, or NULL. */
const void *rig_durable(const struct rig *b, node_id node);

/* ---- Stimuli --------------------------------------------------------------------------------- */

void rig_receive_body(struct rig *b, node_id to, node_id from, unsigned kind, const void *body);
#define rig_receive(b, to, from, kind, type, ...)                                                  \
    rig_receive_body(b, to, from, kind, &(type){__VA_ARGS__})

/* Fires an armed timer. If the deadline is in the future, time first moves to the deadline. */
void rig_fire(struct rig *b, node_id node, unsigned timer);
void rig_admin(struct rig *b, node_id node, enum admin_command command, node_id target);
/* The node's connection to `peer` has closed, or `peer` refuses it. */
void rig_disconnect(struct rig *b, node_id node, node_id peer);
void rig_operation(struct rig *b, node_id node, uint64_t operation);

/* Lets time pass without firing a timer. */
void rig_advance(struct rig *b, sim_ns by);
/* Add an offset to one of the node's clocks. The node's timers follow its monotonic clock. */
void rig_shift_monotonic(struct rig *b, node_id node, sim_ns by);
void rig_shift_wall(struct rig *b, node_id node, sim_ns by);

/* ---- The lockstep network -------------------------------------------------------------------- */

void rig_cut(struct rig *b, node_id a, node_id c); /* cuts both directions */
void rig_heal(struct rig *b, node_id a, node_id c);
void rig_isolate(struct rig *b, node_id node);
void rig_heal_all(struct rig *b);

/* A random number in [0, bound) for tests with random steps. `state` starts as the test's seed. */
uint64_t rig_draw(uint64_t *state, uint64_t bound);
/* Makes one random change: cuts a link, isolates or restarts a node, or heals all links. */
void rig_disturb(struct rig *b, uint64_t *draws);

/* Delivers the waiting messages in the order of sending, until no node sends another one. Drops
 * messages on cut links and to nodes that are down. */
void rig_settle(struct rig *b);
/* Delivers all messages, then lets this time pass. Timers fire in the order of (deadline, node,
 * number), and messages are delivered after each timer. */
void rig_run(struct rig *b, sim_ns by);

/* ---- What came of it ------------------------------------------------------------------------- */

/* Empties the lists of messages, announcements and finished operations. */
void rig_forget(struct rig *b);

struct node_view rig_view(const struct rig *b, node_id node);
void *rig_state(struct rig *b, node_id node);
/* Whether the node runs and leads; and the number of members for which that is true. */
bool rig_leads(const struct rig *b, node_id node);
unsigned rig_leader_count(const struct rig *b);
/* Time until the timer fires, by the node's own clock. Negative: the timer is not armed. */
sim_ns rig_timer(const struct rig *b, node_id node, unsigned timer);

/* Counts messages in `sent`. NODE_NONE and ANY_KIND match all values. */
#define ANY_KIND UINT32_MAX
unsigned rig_sent_count(const struct rig *b, node_id from, node_id to, unsigned kind);
/* The body of the last such message, or NULL. */
const void *rig_last_sent(const struct rig *b, node_id from, node_id to, unsigned kind);
/* Whether one of these messages equals `body` in every declared field. A remark counts only if
 * `body` has a value other than 0 there. */
bool rig_has_sent(const struct rig *b, node_id from, node_id to, unsigned kind, const void *body);
unsigned rig_announced_count(const struct rig *b, node_id node, enum announcement_kind kind);
bool rig_has_announced(const struct rig *b, struct announcement wanted);
/* 1: committed; 0: failed; -1: not finished. */
int rig_operation_result(const struct rig *b, node_id node, uint64_t operation);

/* Include <criterion/criterion.h> before using these macros. */
#define expect_sent(b, from, to, kind, type, ...)                                                  \
    cr_expect(rig_has_sent(b, from, to, kind, &(type){__VA_ARGS__}),                               \
              "n%u should have sent n%u %s {%s}", (unsigned) (from) + 1, (unsigned) (to) + 1,      \
              #kind, #__VA_ARGS__)
#define expect_not_sent(b, from, to, kind)                                                         \
    cr_expect_eq(rig_sent_count(b, from, to, kind), 0, "there should be no %s", #kind)
#define expect_silence(b) cr_expect_eq((b)->sent_count, 0, "nothing should have been sent")
#define expect_role(b, id, role_, term_)                                                           \
    do {                                                                                           \
        struct node_view view_ = rig_view(b, id);                                                  \
        cr_expect_eq(view_.role, role_, "n%u has role %d, not %s", (unsigned) (id) + 1,            \
                     (int) view_.role, #role_);                                                    \
        cr_expect_eq(view_.term, (uint64_t) (term_), "n%u is in term %llu, not %s",                \
                     (unsigned) (id) + 1, (unsigned long long) view_.term, #term_);                \
    } while (0)
#define expect_announced(b, id, kind_, term_, peer_, reason_)                                      \
    cr_expect(rig_has_announced(                                                                   \
                  b, (struct announcement){(id), (kind_), (term_), (peer_), (int) (reason_)}),     \
              "n%u should have announced %s", (unsigned) (id) + 1, #kind_)

#endif
