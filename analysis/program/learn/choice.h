/* Chooses the statements that show a node's role. Words propose a statement, and it is chosen only
 * if the probes confirm it. */
#ifndef CONCLAVE_LEARN_CHOICE_H
#define CONCLAVE_LEARN_CHOICE_H

#include "analysis/program/learn/probes.h"

struct choice {
    struct statements leads, steps_down, stands;
    bool has_leads, has_steps_down;
    bool has_terms;     /* each statement of `leads` has one, and it grew at the failover */
    bool needs_nobody;  /* a node led while all were isolated */
    bool has_successor; /* of the isolated leader */
};

/* After the calm probe: the last line of the likeliest statement of a leader; or NULL. */
const struct heard_line *choice_guess(const struct probes *p);
/* When a node first printed a line of that statement. */
sim_ns choice_guess_time(const struct probes *p);
/* Whether another node has claimed to lead while the leader was isolated. */
bool choice_sees_failover(const struct probes *p);
/* After all probes. */
struct choice choice_make(const struct probes *p);

#endif
