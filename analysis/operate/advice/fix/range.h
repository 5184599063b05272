/* The sensible range of a cluster's timeout: from the shortest to the longest value that vendors
 * ship or document. The upper end grows with the cluster's latencies and stalls. */
#ifndef CONCLAVE_ADVICE_FIX_RANGE_H
#define CONCLAVE_ADVICE_FIX_RANGE_H

#include "analysis/explain/changes/suspects.h"

/* A timeout is the time for which a member waits for a silent leader, whichever settings make it.
 * All numbers but the first are multiples of the default. */
struct timeout_range {
    double standard; /* the default, in nanoseconds */
    double present;  /* of the members that have no settings of their own */
    double shortest, longest;
    double tolerated;   /* at least `longest`: accepted for very long stalls, never recommended */
    const char *reason; /* for `longest`, as a clause */
    bool follows_user;  /* `longest` is so long only because the present timeout is */
};

enum range_place { RANGE_INSIDE, RANGE_BELOW, RANGE_ABOVE };

/* `min_tolerance` is the user's option, in seconds; or 0. The arena records a lack of memory. */
void range_find(struct timeout_range *range, const struct scenario *scenario,
                const struct tune_space *space, const struct suspects *suspects,
                double min_tolerance, struct arena *arena);

/* Where the members' timeouts lie with these settings. One that is too long decides. */
enum range_place range_place_of(const struct timeout_range *range, const struct scenario *scenario);
/* The longest timeout of a member, as a multiple of the default. */
double range_factor_of(const struct timeout_range *range, const struct scenario *scenario);
/* The remedy that lowers the user's timeouts to the upper end; NULL if none is above it.
 * With `space`, it changes only the settings of that. */
const struct remedy *range_upper_end(const struct timeout_range *range,
                                     const struct suspects *suspects,
                                     const struct tune_space *space, struct arena *arena);

#endif
