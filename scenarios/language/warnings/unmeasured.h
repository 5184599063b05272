/* Expectations that cannot fail in a scenario, whatever happens in its runs. `check` warns of them,
 * and all commands that run the scenario count them as skipped. */
#ifndef CONCLAVE_LANGUAGE_WARNINGS_UNMEASURED_H
#define CONCLAVE_LANGUAGE_WARNINGS_UNMEASURED_H

#include "sim/scenario.h"

/* Why this expectation of the scenario cannot fail although its metrics have values, as a constant
 * clause: "`stale_writes` is always 0 without a `workload`". NULL: it can fail, or is a step or a
 * `sometimes`. */
const char *expectation_cannot_fail(const struct scenario *s, uint32_t expectation);

/* The same clause for the first comparison that reads only metrics which are always 0; or NULL. */
const char *expression_constant_reason(const struct scenario *s, const struct expression *e);

/* The set of metrics that are 0 in every run of the scenario. `&` intersects two sets. */
unsigned scenario_constants(const struct scenario *s);
#define CONSTANTS_ALL (~0u)
/* The same clause for a metric of the set; NULL for any other. */
const char *constant_reason(unsigned set, const char *metric);
/* Why the metric has no value in any run of the scenario, as a clause without a subject: "has no
 * value without a `workload`". NULL: it can have one. */
const char *valueless_reason(const struct scenario *s, const char *metric);
#define ALWAYS_TRUE "the condition is true for every value"

/* Faults that cannot test the goals; these are in misreadings.c. `chaos` has no `for`, and none of
 * its faults can outlast the timeout. */
bool chaos_is_too_short(const struct scenario *s);
/* A fault names a region, and a service is in none. */
bool region_faults_miss_services(const struct scenario *s);

#endif
