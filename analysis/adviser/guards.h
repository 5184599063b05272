/* When a scenario from logs or from incomplete files allows no recommendation. */
#ifndef CONCLAVE_ADVISER_GUARDS_H
#define CONCLAVE_ADVISER_GUARDS_H

#include "analysis/record/observed.h"
#include "analysis/settings/fixes.h"

enum fidelity {
    FIDELITY_FULL,
    FIDELITY_OTHER_COUNTS, /* the runs have another number of changes, so advice needs a caveat */
    /* No value is recommended. */
    FIDELITY_ASSUMED,        /* the present timeout, or a setting that would help, is assumed */
    FIDELITY_OTHER_KINDS,    /* the runs lack the leader changes, outage or split brain */
    FIDELITY_OTHER_ENDING,   /* the logs end without a known leader, and the runs do not */
    FIDELITY_OTHER_FAILOVER, /* a failover failed for a reason that no run has */
    FIDELITY_MISCONFIGURED   /* the real cluster is misconfigured */
};

/* Whether the runs have the problems under `observed:`. Never returns FIDELITY_ASSUMED. */
enum fidelity fidelity_of_runs(const struct scenario *scenario, const struct problems *runs,
                               bool stays_down);

/* Whether a scenario from logs assumes its timeout or one of the `changed` settings (or NULL); or
 * the change raises timeouts, but the logs may not show the whole fault. Without logs: whether it
 * raises an assumed timeout. */
bool change_rests_on_guess(const struct scenario *scenario, const struct tune_space *space,
                           const struct fix_changes *changed, bool raises_timeout);
/* Writes "enable `pre-vote`" or "change `ttl`". */
void change_write_direction(FILE *out, const struct override *change);

#endif
