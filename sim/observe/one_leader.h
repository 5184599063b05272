/* The property ONE_LEADER. Two leaders count only if time passes while both act: a node that wakes
 * from a pause handles its overdue timers within the same instant. */
#ifndef CONCLAVE_SIM_ONE_LEADER_H
#define CONCLAVE_SIM_ONE_LEADER_H

#include "sim/observe/assumptions.h"
#include "sim/observer.h"
#include "sim/result.h"

typedef void one_leader_report(void *context, const struct violation_row *row);

struct one_leader {
    struct assumptions *assumptions;
    struct observer inner;
    one_leader_report *report;
    struct violation_row suspected; /* of the present instant; `property` 0: none */
};

void one_leader_reset(struct one_leader *o);
/* An observer that checks the property, and passes records on to `inner`. So runs without this
 * invariant pay nothing for it. `report` gets the context of `inner`. */
struct observer one_leader_observer(struct one_leader *o, struct assumptions *assumptions,
                                    struct observer inner, one_leader_report *report);

#endif
