/* Says why a lock or its holder's leadership ended. With another algorithm than `lock`, a history
 * has no incidents, and these functions find nothing. */
#ifndef CONCLAVE_EXPLAIN_LOCK_WORDS_H
#define CONCLAVE_EXPLAIN_LOCK_WORDS_H

#include <stdio.h>

#include "analysis/explain/history/history.h"

/* Writes a sentence without its full stop. */
void lock_incident_print(FILE *out, const struct scenario *s, const struct lock_incident *what);

/* Continues "n2 stepped down because"; NULL if the node did not give up a lock at that time. */
const char *lock_step_down_reason(const struct history *h, node_id node, sim_ns at);

/* How the lock of the election's previous holder ended; or NULL. */
const struct timed_incident *lock_end_before(const struct history *h,
                                             const struct run_result *result,
                                             const struct election_row *row);
/* Writes `before`, and that as a sentence. Adds a lock that nobody used, if one followed. */
void lock_end_print(FILE *out, const char *before, const struct history *h,
                    const struct scenario *s, const struct timed_incident *end);

#endif
