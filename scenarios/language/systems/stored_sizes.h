/* Before 0.15.0, a plain number could count the other unit of a size: Patroni's
 * `maximum_lag_on_failover: 100` meant 100 writes. Runs that were stored then keep that meaning. */
#ifndef CONCLAVE_LANGUAGE_STORED_SIZES_H
#define CONCLAVE_LANGUAGE_STORED_SIZES_H

#include "scenarios/language/language.h"

/* Takes over the scenario of a run that `version` of Conclave stored, and returns it with one more
 * override for each such number, which names the unit. So the meaning also survives if the run is
 * stored again, and a further override counts bytes. Returns NULL after a diagnostic, or if there
 * is no memory. */
struct scenario *scenario_with_stored_sizes(struct scenario *scenario, const char *version,
                                            struct diagnostics *diagnostics);

#endif
