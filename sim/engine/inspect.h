/* What Conclave's own observers may ask of a world, besides the questions of sim/observer.h. */
#ifndef CONCLAVE_SIM_INSPECT_H
#define CONCLAVE_SIM_INSPECT_H

#include "sim/observer.h"
#include "sim/words.h"

/* What the algorithm's `obstacle` (sim/words.h) says about a node that runs; or NULL. */
const char *world_obstacle(const struct world *w, node_id node);

/* During a record CAMPAIGNED: what the algorithm's `candidacy_age` says, in true time; or 0. */
sim_ns world_candidacy_age(const struct world *w, node_id node);

struct wall_clock {
    sim_ns error;      /* what it shows, minus the true time */
    int32_t drift_ppb; /* the rate at which that error grows */
};
/* The node's wall clock now. It also runs while the node is down. */
struct wall_clock world_wall_clock(const struct world *w, node_id node);

/* Whether no message, timer, write or paused node is pending, so that only a fault or the workload
 * could make a node act again. It looks at all nodes. */
bool world_is_idle(const struct world *w);
/* Whether any message of the run was lost, also because its receiver was down. */
bool world_has_lost_messages(const struct world *w);

/* The algorithm's state on a running node. */
const void *world_node_state(const struct world *w, node_id node);

/* What the algorithm's `ignores_request` says about a message that is being delivered. */
enum vote_mark world_ignores_request(const struct world *w, const struct record *delivery);

/* Whether the node's process has ended by itself, and no fault had asked it to. */
bool world_ended_itself(const struct world *w, node_id node);

/* Whether the node acts, or its machine has kept the leadership. Its work does not matter. */
bool world_holds_office(const struct world *w, node_id node);

/* Whether the node's latest record LED only gave a new term to an unbroken leadership. */
bool world_renewed_term(const struct world *w, node_id node);

/* During a record OPERATION: the value of `workload.duration` that was drawn for it. */
sim_ns world_operation_duration(const struct world *w);

/* Whether the store has several servers, and none that reaches a majority of them is its leader. */
bool world_store_lacks_leader(const struct world *w);

/* The longest time that members wait for a silent leader; a second if the algorithm does not
 * say. */
sim_ns world_election_timeout(const struct world *w);

/* The latest planned end of the pauses that have begun: SIM_FOREVER if one has none, 0 without any.
 */
sim_ns world_pauses_end(const struct world *w);

/* Whether faults have erased the disks of all members, and none has stored anything since. */
bool world_all_disks_are_wiped(const struct world *w);

/* Whether the first step of the scenario has waited in vain. */
bool world_first_step_timed_out(const struct world *w);

/* The first crash of a machine since the last start of its process. A crash can also hit a machine
 * whose process has ended before. */
struct power_loss {
    bool happened, ended_process;
    bool wiped; /* by that crash or a later one */
    sim_ns at;
};

/* The answer holds until on_start() of the next life returns. The world keeps it only for
 * algorithms that are not Conclave's own. */
struct power_loss world_power_loss(const struct world *w, node_id node);

#endif
