/* Garcia-Molina's Invitation algorithm: options, messages and state. */
#ifndef CONCLAVE_ALGORITHMS_INVITATION_INVITATION_H
#define CONCLAVE_ALGORITHMS_INVITATION_INVITATION_H

#include "algorithms/shared/detector.h"
#include "sim/algorithm.h"

extern const struct algorithm invitation_algorithm;

struct invitation_config {
    sim_ns check_interval, watch_interval, answer_timeout, merge_delay;
    uint32_t attempts;
    bool require_majority, handoff;
    struct detector_options detector;
};

enum invitation_message {
    INVITATION_ARE_YOU_COORDINATOR,
    INVITATION_COORDINATOR_ANSWER,
    INVITATION_ARE_YOU_THERE,
    INVITATION_THERE_ANSWER,
    INVITATION_INVITE,
    INVITATION_ACCEPT,
    INVITATION_READY,
    INVITATION_RESIGNATION, /* from a coordinator that is stopped (option `handoff`) */
    INVITATION_MESSAGE_COUNT
};
enum invitation_timer {
    INVITATION_TIMER_CHECK,  /* a coordinator's next search for other coordinators */
    INVITATION_TIMER_WATCH,  /* a member's next question to its coordinator */
    INVITATION_TIMER_MERGE,  /* the wait before a coordinator invites others */
    INVITATION_TIMER_ANSWER, /* answers are due */
    INVITATION_TIMER_MEMBERS /* a coordinator checks which members still ask for it */
};

extern const struct message_kind invitation_messages[INVITATION_MESSAGE_COUNT]; /* messages.c */

struct invitation_ask { /* "Are you a coordinator?" */
    uint64_t counter;   /* highest that the sender knows */
};
struct invitation_coordinator_answer {
    uint64_t counter;
    bool coordinator;
};
struct invitation_group { /* "Are you there?" */
    uint64_t group;
};
struct invitation_there_answer {
    uint64_t group;
    bool there;
    bool leads; /* repeats Ready, which may have been lost */
};
struct invitation_invite { /* an invited coordinator passes it on to its members */
    uint64_t group;
    node_id coordinator;
};
struct invitation_accept {
    uint64_t group;
    uint32_t forwarded; /* number of its members to which the sender passed the invitation on */
};
struct invitation_ready {
    uint64_t group;
    bool leads; /* false: the group lacks the required majority */
};

struct invitation_resignation {
    uint64_t group;
    bool next; /* true for the member with the highest rank */
};

enum invitation_phase {
    INVITATION_NORMAL,
    INVITATION_ELECTION,      /* has invited others, and waits for Accept */
    INVITATION_REORGANIZATION /* has accepted an invitation, and waits for Ready */
};

struct invitation_durable {
    uint64_t counter; /* highest that this node has used or heard of */
};

struct invitation {
    const struct invitation_config *config;
    struct invitation_durable durable;
    uint64_t group; /* number of its group, or of the group that it is moving to */
    node_id self, count, coordinator;
    uint32_t up_count, expected; /* members except itself; nodes that may still accept */
    uint32_t unanswered;         /* questions to the coordinator without an answer */
    /* Real timers begin when a node joins, which lies any time back. So the seed shifts those of
     * the first groups, on all nodes by this time. 0 once the node has lost a group. */
    sim_ns shift;
    uint8_t phase;
    bool has_shifted_search;
    bool leads; /* its group has a leader, which is the group's coordinator */
    struct detector detector;
    /* Three sets of nodes (see INVITATION_UP), then the memory that `detector` uses. */
    uint64_t sets[];
};

/* ---- Sets of nodes --------------------------------------------------------------------------- */

enum {
    INVITATION_UP,    /* members of this coordinator's group */
    INVITATION_FOUND, /* other coordinators that it found */
    INVITATION_HEARD, /* members that asked for it lately */
    INVITATION_SETS
};

static inline uint32_t invitation_words(uint32_t nodes)
{
    return (nodes + 63) / 64;
}

static inline uint64_t *invitation_word_of(struct invitation *v, uint32_t set, node_id id)
{
    sim_assert(set < INVITATION_SETS);
    sim_assert(id < v->count);
    return &v->sets[set * invitation_words(v->count) + id / 64];
}

static inline bool invitation_has(struct invitation *v, uint32_t set, node_id id)
{
    return ((*invitation_word_of(v, set, id) >> (id % 64)) & 1) != 0;
}

/* False: `id` was already in the set. */
static inline bool invitation_add(struct invitation *v, uint32_t set, node_id id)
{
    bool fresh = !invitation_has(v, set, id);
    *invitation_word_of(v, set, id) |= UINT64_C(1) << (id % 64);
    return fresh;
}

static inline void invitation_clear(struct invitation *v, uint32_t set)
{
    sim_assert(set < INVITATION_SETS);
    for (uint32_t i = 0; i < invitation_words(v->count); i++)
        v->sets[set * invitation_words(v->count) + i] = 0;
}

/* timing.c: options, the invariants that hold with them, and ranks */
#define INVITATION_OPTIONS 15
extern const struct field invitation_options[INVITATION_OPTIONS];
const char *invitation_check(const void *config, unsigned nodes, const char **option);
uint32_t invitation_promises_with(const void *config, unsigned nodes);
sim_ns invitation_election_timeout(const void *config, unsigned nodes);
sim_ns invitation_liveness_bound(const void *config, unsigned nodes);
/* How often a coordinator with `require_majority` counts its members. */
sim_ns invitation_members_timeout(const struct invitation_config *c);
/* The first period of a timer that begins with a group; see `shift`. */
sim_ns invitation_shifted(const struct invitation *v, sim_ns period);
/* How long a coordinator that has found no other one waits for its next search. */
sim_ns invitation_next_search(struct invitation *v);
/* By priority, then by number. */
bool invitation_outranks(const struct node *self, node_id a, node_id b);
/* How many ranks this node is below `best`; 0 if it ranks higher. */
uint32_t invitation_ranks_below(const struct node *self, node_id best);

extern const struct timing_advice invitation_timing[];
extern const struct algorithm_facts invitation_facts; /* facts.c */

#endif
