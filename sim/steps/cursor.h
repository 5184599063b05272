/* Takes the steps of a scenario, one after the other. A run with steps has its own loop, which
 * looks at the present step after each event. So other runs pay nothing for it. */
#ifndef CONCLAVE_SIM_STEPS_CURSOR_H
#define CONCLAVE_SIM_STEPS_CURSOR_H

#include "sim/engine/world_state.h"
#include "sim/steps/step.h"

struct cursor_of_steps {
    struct world *world;
    struct step_row *rows;
    struct step_node *nodes; /* by node; only `names` counts until a step fails */
    uint64_t terms_before[STEP_NAMES_MAX];
    uint64_t names_with_term; /* bit i: not all nodes were down when they got the name i */
    uint32_t at;              /* the present step; scenario.step_count: the steps are over */
    sim_ns due;               /* when the time of the present step is over */
    bool has_begun;           /* the events of the instant 0 are over */
    bool has_waited;          /* the step before was a wait for a condition */
    bool prefers_unnamed;
    /* If two leaders could commit after the last step, the run goes on for this time, with its
     * faults. Only that tells a handover from split brain. */
    sim_ns extension;
    struct array deeds;  /* of the latest event, or of the steps that have followed it */
    uint32_t deeds_used; /* so many of them lie before the end of the last wait */
    uint64_t *words;     /* a set of nodes, for a moment */
};

/* These do nothing if the scenario has no steps. steps_create() is false when memory is out. */
bool steps_create(struct world *w);
void steps_reset(struct world *w);
void steps_destroy(struct world *w);
void steps_put_result(const struct world *w, struct run_result *r);

/* Collects the deeds. Its interest is 0 if no condition asks for one. */
struct observer steps_observer(struct world *w);

/* Handles the next event or deadline, if it comes until `until`, and takes the steps that follow
 * from it. This can move the end of the run to an earlier time. False: nothing came. */
bool steps_handle_next(struct world *w, sim_ns until);
/* The same again and again, within the limits of world_run(). */
void steps_run(struct world *w, sim_ns until, uint64_t events_max);

/* Whether no step is left. The scenario must have steps. */
bool steps_are_over(const struct world *w);
/* False if the scenario has no steps. */
bool steps_have_failed(const struct world *w);

/* Whether `as` has given this name to the node. */
bool steps_has_name(const struct world *w, node_id node, uint32_t name);
/* Whether the selectors `follower` and `random` must not choose this node now. */
bool steps_pass_over(const struct world *w, node_id node);

#endif
