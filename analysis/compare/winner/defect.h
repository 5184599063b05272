/* Whether a cluster works at all. One that does not has few problems, and may have little
 * downtime. */
#ifndef CONCLAVE_COMPARE_WINNER_DEFECT_H
#define CONCLAVE_COMPARE_WINNER_DEFECT_H

#include "analysis/variants/evidence.h"

enum defect { /* the worst last */
              DEFECT_NONE,
              DEFECT_NO_FAILOVER,      /* an outage takes far longer than a failover would */
              DEFECT_STAYS_DOWN,       /* some runs have this problem */
              DEFECT_TIMEOUT_TOO_LONG, /* it waits for a lost leader longer than a run lasts */
              DEFECT_NO_SPARE,         /* it tolerates no failure, like a single server */
              DEFECT_NO_LEADER
};

enum defect defect_of(const struct contender *c);
/* Whether `after` works as well as `before`, and has a leader in time to meet the faults. */
bool defect_is_no_worse(const struct contender *before, const struct contender *after);
/* What follows the contender's name; NULL if it has no defect, or a column shows it. */
const char *defect_words(struct arena *arena, const struct contender *c);

/* Whether a run stayed down, and not only in a storm that did not end. */
bool defect_stays_down(const struct problems *problems);
/* Whether a fault missed and nothing else happened, so that a value of 0 would mislead. */
bool defect_lacks_failover(const struct contender *c);

#endif
