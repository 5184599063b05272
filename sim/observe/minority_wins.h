/* The metric elected_without_quorum: a node became leader although no majority can have sent it a
 * message in time. It needs only roles. In doubt, a win does not count. */
#ifndef CONCLAVE_SIM_MINORITY_WINS_H
#define CONCLAVE_SIM_MINORITY_WINS_H

#include "sim/observe/member_history.h"
#include "sim/observer.h"

/* Whether the metric has a value: leaders need a majority of equal members, and nothing else. */
bool minority_wins_apply(const struct scenario *s);

/* Whether the record LED is such a win. `members` does not have this record yet.
 * `sent_before_cuts`: messages left in the instant 0 before the faults of that instant began. */
bool minority_wins_counts(const struct world *w, const struct member_history *members,
                          const struct record *led, bool sent_before_cuts);

#endif
