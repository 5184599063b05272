/* The exit status of `tune`, `survive` and `review`. The goals of the file and those of the options
 * count alike. An expectation that demands a problem is no goal, because every fix breaks it. */
#ifndef CONCLAVE_OPERATE_ADVICE_STATUS_H
#define CONCLAVE_OPERATE_ADVICE_STATUS_H

#include "analysis/operate/advice/adviser.h"
#include "analysis/runner/load.h"

/* Whether the scenario or the options state a goal. This needs no runs. */
bool advice_has_goals(const struct adviser_request *request);

/* A violated invariant, or the first goal that the candidate's runs fail, leave open or do not
 * test; or NULL. */
const struct symptom *advice_missed(const struct advice_table *table,
                                    const struct candidate *candidate);

/* Judges these settings, and says on standard error why they fail. `is_unsure`: the answer is
 * "cannot tell", which fails if there are goals. So does a fault that misses, or a cluster that
 * stays down. `settings` is NULL if the adviser has not run. */
enum exit_status advice_status(const struct adviser *adviser, const struct candidate *settings,
                               bool is_unsure);

#endif
