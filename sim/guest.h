/* An algorithm that runs inside another one. The host divides its nodes into groups. On each node,
 * a guest holds elections with the other nodes of the group, as if the group were the whole
 * cluster: node_self() returns its place in the group, and node_count() the size of the group. The
 * node_*() calls of the guest are translated. One table holds the messages and timers of the host
 * and then those of the guest. One block holds the durable part of the host and then that of the
 * guest. The guest's random numbers come from the node's own stream.
 *
 * Observers do not see the guest's announcements, because they concern only the group. The host
 * calls guest_view() after each call of the guest. A guest has no services and takes no operations.
 *
 * A host has one option of FIELD_ALGORITHM and a groups() callback. It adds guest_*_size() to its
 * own sizes, starts the guest in its own on_start(), and passes on everything that belongs to the
 * guest. */
#ifndef CONCLAVE_SIM_GUEST_H
#define CONCLAVE_SIM_GUEST_H

#include "sim/algorithm.h"

/* All groups of a cluster, by node and by group; the arrays are the scenario's. */
struct guest_groups {
    const node_id *members;     /* group after group; the nodes of a group are in ascending order */
    const uint32_t *first;      /* by group: where it begins in `members`; has one more entry at the
                                 * end */
    const uint32_t *group_of;   /* by node */
    const uint32_t *place;      /* by node: how many nodes of its group come before it */
    uint32_t group_count;       /* the last group, like others, can be empty */
    uint32_t largest, smallest; /* sizes of groups that are not empty */
};

struct guest_option {
    uint32_t choice; /* index into `choices` where algorithm == NULL */
    const struct algorithm *algorithm;
    const void *config;                /* the guest's options */
    const struct guest_groups *groups; /* set when the scenario is loaded */
};

/* What the host keeps for itself. The guest's part follows each of these. */
struct guest_host {
    uint32_t message_count, timer_count, durable_size; /* a multiple of 8 */
    size_t workspace_size;
};

struct guest; /* on one node; lies in the memory that the host provides */

/* ---- For a host ---------------------------------------------------------------------------- */

/* Bytes to add to the host's own sizes; 0 if no algorithm is chosen. In the state and in the
 * workspace, each guest begins at a multiple of 16. */
size_t guest_state_size(const struct guest_option *option, const struct guest_host *host);
size_t guest_workspace_size(const struct guest_option *option);
/* The size of the whole durable block, including the host's part. */
size_t guest_durable_size(const struct guest_option *option, const struct guest_host *host);

/* Call this in on_start(). `own` is the initial durable part of the host, and `durable` is the
 * argument of on_start(). `room` lies in the host's state. */
struct guest *guest_start(void *room, struct node *n, const struct guest_option *option,
                          const struct guest_host *host, const void *own, const void *durable);

/* Whether a message, timer or operation that the host received belongs to the guest. */
bool guest_owns_message(const struct guest *g, unsigned kind);
bool guest_owns_timer(const struct guest *g, unsigned timer);
void guest_message(struct guest *g, struct node *n, const struct message *message);
void guest_timer(struct guest *g, struct node *n, unsigned timer);
void guest_stop(struct guest *g, struct node *n); /* ADMIN_STOP */
/* In the host's on_end(). */
void guest_end(struct guest *g);

/* The guest's view. Nodes have their numbers in the cluster. */
struct node_view guest_view(const struct guest *g);
/* The guest is ready to shut down: it called node_exit(), or it has no graceful shutdown. */
bool guest_has_exited(const struct guest *g);
/* The guest has work in the workspace, so the host must not return the workspace now. */
bool guest_holds_workspace(const struct guest *g);
/* node_persist() for the host's part. The guest's part does not change. */
void guest_persist_host(struct guest *g, struct node *n, const void *own);

/* The node begins to lead its group, or yields this office. Call them with or without a guest. They
 * only give the result its rows of group leaders. The end of the process ends the office, too. */
void node_lead_group(struct node *n, uint32_t group);
void node_yield_group(struct node *n);

/* ---- For the code that loads a scenario ---------------------------------------------------- */

/* The host's option of FIELD_ALGORITHM, or NULL. */
const struct field *guest_field(const struct algorithm *host);
static inline struct guest_option *guest_option_in(const struct field *field, void *config)
{
    return (struct guest_option *) (void *) ((char *) config + field->offset);
}

/* The algorithm inside a host with this configuration, or NULL. */
const struct algorithm *guest_in(const struct algorithm *host, const void *config);

/* NULL, or the reason why `guest` cannot run inside `host`. */
const char *guest_refusal(const struct algorithm *host, const struct algorithm *guest);

/* The caller provides the arrays: `members` and `place` for `nodes` entries, `first` for nodes +
 * 2. */
void guest_make_groups(struct guest_groups *groups, const uint32_t *group_of, unsigned nodes,
                       node_id *members, uint32_t *first, uint32_t *place);

/* The host with the guest's messages and timers after its own, in the caller's tables. */
struct algorithm guest_composed(const struct algorithm *host, const struct algorithm *guest,
                                struct message_kind *messages, const char **timers);

/* ---- For the node_*() calls ---------------------------------------------------------------- */

/* Rarely called: kept out of the calls of an algorithm that runs alone. */
#define ASIDE __attribute__((noinline, cold))

/* Sets whose calls follow: the guest's, or the host's own (NULL). */
void node_set_guest(struct node *n, struct guest *g);

ASIDE node_id guest_self(const struct guest *g);
ASIDE unsigned guest_count(const struct guest *g);
ASIDE node_id guest_member(const struct guest *g, node_id place); /* its number in the cluster */
/* Each function does for a guest what the node_*() function with the same name does. */
ASIDE void guest_send(struct guest *g, struct node *n, node_id to, unsigned kind, const void *body,
                      bool after_sync);
ASIDE void guest_persist(struct guest *g, struct node *n, const void *durable);
ASIDE void guest_set_timer(struct guest *g, struct node *n, unsigned timer, sim_ns after);
ASIDE void guest_clear_timer(struct guest *g, struct node *n, unsigned timer);
ASIDE void *guest_workspace(struct guest *g, struct node *n);
ASIDE void guest_return_workspace(struct guest *g);
ASIDE void *guest_annex(struct guest *g);
ASIDE void guest_return_annex(struct guest *g);
ASIDE void guest_lead(struct guest *g);
ASIDE void guest_step_down(struct guest *g);
ASIDE bool guest_leads(const struct guest *g);
ASIDE void guest_exit(struct guest *g);

#endif
