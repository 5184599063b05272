/* Reports role changes of a foreign library's server to the simulator. After each callback, the
 * adapter passes the present role, and the announcer reports the difference to the last one. */
#ifndef CONCLAVE_FOREIGN_ANNOUNCER_H
#define CONCLAVE_FOREIGN_ANNOUNCER_H

#include "sim/algorithm.h"

struct announcer {
    struct node_view view; /* the last reported state, which the algorithm's view() returns */
    bool leads;
    bool has_exited; /* the library may still say that it leads, until the callback ends */
    uint64_t led_term;
    uint64_t handed_over_term; /* the term in which the leader asked another server to take over;
                                  UINT64_MAX: none */
};

/* The state for a server that starts. */
struct announcer announcer_of_a_start(void);
/* Reports that the server is in `term` and stopped leading. Call it before the server votes, so
 * that its leadership ends first. */
void announce_loss(struct announcer *a, struct node *self, uint64_t term);
/* Reports the changes up to `now`. Call it at the end of each callback. */
void announce(struct announcer *a, struct node *self, struct node_view now);
/* Reports that the process ends by itself after this callback. */

void announce_exit(struct announcer *a, struct node *self);

#endif
