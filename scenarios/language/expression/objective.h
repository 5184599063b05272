/* An entry of `objectives:`. It is an expression whose comparisons each set a limit for one metric.
 * A simulation never reads it; analysis/checks judges it over many runs. */
#ifndef CONCLAVE_LANGUAGE_OBJECTIVE_H
#define CONCLAVE_LANGUAGE_OBJECTIVE_H

#include "scenarios/language/text/yaml.h"
#include "sim/metrics.h"

struct objective_bound {
    uint32_t metric; /* index into metric_infos */
    double limit;
    double per; /* of a rate or an error budget: the limit is per so many seconds; otherwise 0 */
    bool is_upper, is_inclusive;
    bool is_removed; /* `metric` only stands in for one that is no longer measured */
};

/* `not` has been moved into the bounds. */
struct objective_term {
    enum { OBJECTIVE_BOUND, OBJECTIVE_AND, OBJECTIVE_OR } kind;
    struct objective_bound bound;
    const struct objective_term *left, *right; /* NULL in a bound */
};

/* Whether the metric is a time that adds up during a run. Only such a one has an error budget. */
bool metric_is_total_time(const struct metric_info *metric);

/* Whether it limits the rate of false failovers, which an estimate with its own runs tests. */
bool objective_bound_is_estimated(const struct objective_bound *bound);

/* Parses a scalar into the arena. NULL: there is a diagnostic, or memory is out. With
 * `is_stored`, it accepts removed metrics; see renamed_metrics.h. */
const struct objective_term *objective_parse(struct arena *arena, const struct yaml *text,
                                             bool is_stored, struct diagnostics *diagnostics);

#endif
