/* Two leaders in one term, of code that does not report its votes. Two quorums have a member in
 * common; the order of the messages shows which one. */
#ifndef CONCLAVE_EXPLAIN_VIOLATION_VOTER_H
#define CONCLAVE_EXPLAIN_VIOLATION_VOTER_H

#include "analysis/explain/violation_steps.h"

/* Adds that member's part in both elections, and what happened to it in between; nothing if there
 * is no such member. False: s->failure says why. */
bool violation_voter_add(struct search *s, const struct violation_row *v);

#endif
