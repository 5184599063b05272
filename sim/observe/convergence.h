/* The first election of a run, as a textbook measures it: from its first candidacy, election
 * message or win until one member leads and all running members follow it. Terms, links and later
 * elections do not matter. If the winner announces nothing, the election ends with its win. */
#ifndef CONCLAVE_SIM_CONVERGENCE_H
#define CONCLAVE_SIM_CONVERGENCE_H

#include "sim/observer.h"
#include "sim/scenario.h"

struct elections;

struct convergence {
    sim_ns begin, end; /* or TIME_NONE */
    sim_ns won;        /* the latest win */
    node_id straggler; /* the last member that was seen not to follow the leader */
    bool is_awaited;   /* it applies, and has not ended */
};

/* Whether runs of the scenario have the metrics of convergence. With services they have none:
 * members poll a store for ever, and need not know the leader. */
bool convergence_applies(const struct scenario *s);
/* The length of a round: the latency, if it is the same constant on all links. Otherwise 0. */
sim_ns convergence_round_time(const struct scenario *s);

void convergence_reset(struct convergence *c, const struct scenario *s);
/* Call it after the observer of elections has taken the record, while it `is_awaited`. */
void convergence_look(struct elections *e, const struct world *w, const struct record *r);
/* Call it before a fault takes effect, which can cause a later election. No callback may be
 * running, because it could still announce the winner. */
void convergence_end_if_silent(struct elections *e, const struct world *w);
/* The run ends. */
void convergence_finish(struct elections *e, const struct world *w);

#endif
