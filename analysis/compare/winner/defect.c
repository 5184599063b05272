#include "analysis/compare/winner/defect.h"

#include <math.h>

#include "analysis/base/phrase.h"

#define LONG_OUTAGE 10.0    /* s; a shorter outage never shows that a failover is missing */
#define FAILOVER_TIMEOUTS 3 /* a failover takes at most so many timeouts, a second round included */

/* No failover can begin while the store is away, and each one is followed by a warm-up. */
static bool outlasts_failover(double outage, const struct traits *t)
{
    return t->election_timeout > 0
           && outage - t->store_away - t->warm_up
                  > fmax(LONG_OUTAGE, FAILOVER_TIMEOUTS * t->election_timeout);
}

enum defect defect_of(const struct contender *c)
{
    const struct traits *t = &c->traits;
    /* Steps can end each leadership, or the run, at the moment when a leader is elected. */
    if (!t->ends_with_steps && contender_mean(c, SCORE_NO_LEADER) >= 0.5)
        return DEFECT_NO_LEADER;
    if (t->tolerates == 0)
        return DEFECT_NO_SPARE;
    if (t->election_timeout > t->duration && contender_mean(c, SCORE_CHANGES) == 0)
        return DEFECT_TIMEOUT_TOO_LONG;
    if (contender_runs_with(c, SCORE_STAYS_DOWN) > 0)
        return DEFECT_STAYS_DOWN;
    return outlasts_failover(contender_mean(c, SCORE_LONGEST), t) ? DEFECT_NO_FAILOVER
                                                                  : DEFECT_NONE;
}

bool defect_is_no_worse(const struct contender *before, const struct contender *after)
{
    const double more_missed
        = contender_mean(after, SCORE_MISSED_FAULTS) - contender_mean(before, SCORE_MISSED_FAULTS);
    const enum defect defect = defect_of(after);
    return defect <= defect_of(before) && defect != DEFECT_NO_LEADER && more_missed <= 0.5;
}

const char *defect_words(struct arena *arena, const struct contender *c)
{
    const struct problem *outage = &c->problems.of[PROBLEM_OUTAGE];
    switch (defect_of(c)) {
    case DEFECT_NO_LEADER:
        return arena_format(arena, "had no usable leader in %zu of %s",
                            contender_runs_with(c, SCORE_NO_LEADER),
                            phrase_counted(c->run_count, "run").text);
    case DEFECT_NO_SPARE:
        return "cannot fail over, because it tolerates no failure";
    case DEFECT_TIMEOUT_TOO_LONG:
        return arena_format(arena, "takes %s to detect a failed leader, which is longer than a run",
                            phrase_seconds(c->traits.election_timeout).text);
    case DEFECT_NO_FAILOVER:
        if (outage->remaining > outage->longest)
            return arena_format(arena, "did not recover from an outage in the remaining %s",
                                phrase_seconds(outage->remaining).text);
        return arena_format(arena, "has outages of up to %s", phrase_seconds(outage->longest).text);
    case DEFECT_STAYS_DOWN:
    case DEFECT_NONE:
        return NULL;
    }
    sim_unreachable();
}

bool defect_stays_down(const struct problems *problems)
{
    return problems_have(problems, PROBLEM_STAYS_DOWN) && !problems_are_unstable(problems);
}

bool defect_lacks_failover(const struct contender *c)
{
    return c->untested.missed > 0 && contender_mean(c, SCORE_OUTAGES) == 0
           && contender_mean(c, SCORE_CHANGES) == 0;
}
