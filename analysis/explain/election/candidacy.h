/* Follows the causes of a candidacy back to a timer, a start or an operator's command. */
#ifndef CONCLAVE_EXPLAIN_ELECTION_CANDIDACY_H
#define CONCLAVE_EXPLAIN_ELECTION_CANDIDACY_H

#include "analysis/explain/election/cause.h"

/* The latest timer, start or command that led to a record. NULL: it precedes the history. */
const struct record *candidacy_origin(const struct history *h, const struct record *r);

/* The candidacy that a node announced while it handled `r`, or NULL. */
const struct record *candidacy_in(const struct history *h, const struct record *r);

/* Sets the part of *e that begins with the candidacy: the candidate, its timer, the event that set
 * the timer, and the operator's command. If an earlier candidacy of the same node set the timer,
 * the trace goes on with the causes of that earlier candidacy. */
void candidacy_trace(const struct history *h, struct explanation *e,
                     const struct record *candidacy);

/* A candidate ignores the messages of a leader with a lower term, so these did not begin its wait.
 * If it has ignored some, the trace goes on with its first candidacy since it followed a leader. */
void candidacy_skip_ignored(const struct history *h, const struct scenario *s,
                            struct explanation *e);

/* A polling timer re-arms itself, so it does not show when the wait began. Replaces e->armed by the
 * event that does: the last message from e->leadership's leader, or the candidate's start. */
void candidacy_find_last_contact(const struct history *h, const struct scenario *s,
                                 struct explanation *e);

/* Whether the candidate won only because it had just started, and was not the better one: a leader
 * of that moment wins one of the takeovers that follow directly. */
bool candidacy_is_only_restart(const struct run_result *result, const struct explanation *e);

/* If another node has won since the first candidacy, and a partition other than e->fault kept that
 * from the candidate, this is why the candidate went on. Else DELIVERY_OK. */
struct delivery_error candidacy_missed_successor(const struct traced_run *run,
                                                 const struct explanation *e);

/* The step-down of the previous leader for a higher term, between the first candidacy and the win.
 * NULL: there was none. */
const struct record *candidacy_deposal(const struct history *h, const struct run_result *result,
                                       const struct explanation *e);

#endif
