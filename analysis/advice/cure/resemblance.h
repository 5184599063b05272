/* Compares the runs of a scenario with what the real cluster showed: `observed:`. Advice from runs
 * with another kind of trouble would be advice about another incident. */
#ifndef CONCLAVE_CURE_RESEMBLANCE_H
#define CONCLAVE_CURE_RESEMBLANCE_H

#include "analysis/advice/cure/cure.h"

enum resemblance {
    RESEMBLES_FULLY,
    RESEMBLES_BUT_COUNTS, /* the runs have another number of changes, so advice needs a caveat */
    /* No value is recommended. */
    RESEMBLES_NOT_SETTINGS, /* the present timeout, or a setting that would help, is assumed */
    RESEMBLES_NOT_HARMS,    /* the runs lack the changes, the outage or the two leaders */
    RESEMBLES_NOT_ENDING,   /* the logs end without a leader, and the runs do not */
    RESEMBLES_NOT_FAILOVER, /* a failover failed for a reason that no run has */
    RESEMBLES_NOT_MISTAKE   /* the real cluster has a mistake in its set-up */
};

/* Needs the runs of the present settings, except for RESEMBLES_NOT_MISTAKE. */
enum resemblance resemblance_of(const struct cures *cures);

/* Whether a scenario from logs assumes its timeout or a setting that `c` (or NULL) changes; or `c`
 * raises timeouts, but the logs may not show the whole fault. Without logs: whether `c` raises an
 * assumed timeout. False with --ride-out. */
bool resemblance_lacks_settings(const struct cures *cures, const struct cure *c);

/* Writes sentences, without a line end; nothing for RESEMBLES_FULLY. */
void resemblance_write(FILE *out, const struct cures *cures);

#endif
