/* Decides whether the condition of a step holds at this moment. */
#ifndef CONCLAVE_SIM_STEPS_CONDITION_H
#define CONCLAVE_SIM_STEPS_CONDITION_H

#include "sim/steps/step.h"

/* Something that a node has done, and that a condition can ask for. */
struct deed {
    enum record_kind kind;
    node_id node, peer;
    uint32_t message;
    /* What `leader` and `any` meant then. The rest of the callback can change it. */
    node_id leader;
    bool node_is_active, peer_is_active; /* a member that runs */
};

struct condition_answer {
    bool holds;
    bool met_none;       /* see struct step_row */
    uint32_t deeds_used; /* the deeds up to the last one that an action has matched */
};

struct condition_answer condition_ask(const struct world *w, const struct clause *condition);

/* The deed of a record that is made now, while `leader` is the newest leader. */
struct deed condition_deed(const struct world *w, const struct record *r, node_id leader);

/* Whether the record is one of these actions, which `or` joins. */
bool condition_names_record(const struct world *w, const struct clause *actions,
                            const struct record *r);

/* The kinds of records that the condition asks for, as in observer.interest. NULL is fine. */
uint64_t condition_interest(const struct clause *condition);

#endif
