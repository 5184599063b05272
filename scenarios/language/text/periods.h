/* What other readers need of the parser of durations (units.c): its units, and the period of a rate
 * such as `1/day`. */
#ifndef CONCLAVE_LANGUAGE_PERIODS_H
#define CONCLAVE_LANGUAGE_PERIODS_H

#include <stddef.h>

#include "sim/time.h"

#define TIME_YEAR (365 * DAY)

/* The size of the unit of time at the start of the text, however it is spelled; *bytes receives the
 * length of the spelling. Returns 0 if there is no unit. */
sim_ns time_unit_at(const char *text, size_t length, size_t *bytes);

struct period {
    sim_ns length; /* 0: the text begins with no period */
    size_t bytes;
    bool is_also_divisor; /* `/24h`, which arithmetic can read too; but not `/day` or `per 24h` */
};
/* Reads `/` or `per`, and then a duration or its unit. Blanks can stand before both. */
struct period period_at(const char *text, size_t length);

/* The *why of units.h for a range in the place of a single value. */
extern const char *const number_is_range;

#endif
