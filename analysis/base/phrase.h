/* Durations, counts and plurals for people. All commands, pages and pictures print them with these
 * functions, so that one value reads the same everywhere. Durations that Conclave reads again, as
 * in scenarios, come from write_duration(). */
#ifndef CONCLAVE_BASE_PHRASE_H
#define CONCLAVE_BASE_PHRASE_H

#include <stdint.h>

#include "scenarios/language/expression/expression.h"
#include "sim/metrics.h"

/* A short text that needs no buffer: printf("%s", phrase_time(t).text). Unless it is stored in a
 * variable, it lives until the end of the statement that made it. */
struct phrase {
    char text[96];
};

/* Like sprintf(). For the program's own words: a longer text is cut. */
struct phrase phrase_format(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* Joins an error to the place that lists the choices: "; see", or "; did you mean `NEAREST`? See".
 * `nearest` can be NULL. */
struct phrase phrase_see(const char *nearest);

/* ---- Durations ------------------------------------------------------------------------------- */

/* At most three digits: "183 ms", "1.23 s", "151 s", "10 min", "6 h", "30 days". */
struct phrase phrase_seconds(double seconds);
/* The same for simulated time; "-" for TIME_NONE. */
struct phrase phrase_time(sim_ns time);
/* "116 min to 145 min": both ends have one unit. */
struct phrase phrase_period(sim_ns begin, sim_ns end);
/* A point in simulated time, always in seconds with three decimals: "12.345 s"; "-" for TIME_NONE.
 */
struct phrase phrase_instant(sim_ns time);

/* An upper limit is rounded up, and a lower limit down, so that it still holds. */
enum rounding { ROUND_NEAREST, ROUND_UP, ROUND_DOWN };
/* A duration from a few trials, which has only two reliable digits: "1.7 s", "151 s". */
struct phrase phrase_estimate(double seconds, enum rounding rounding);

/* ---- Counts ---------------------------------------------------------------------------------- */

/* "1 234 567" */
struct phrase phrase_count(uint64_t count);
/* A mean of counts, with two digits: "2.5". */
struct phrase phrase_number(double number);
/* "0.23", "4.6", "120": two digits are enough. */
struct phrase phrase_rough(double number);

/* "1 run", "3 runs". The plural of the noun must end in a plain s. */
struct phrase phrase_counted(uint64_t count, const char *noun);
/* Chooses the word that suits the count: plural(n, "is", "are"). */
const char *plural(uint64_t count, const char *one, const char *many);

/* ---- Metrics --------------------------------------------------------------------------------- */

/* A metric's value in its unit: "99.93 %", "12", "3.2 /h". */
struct phrase phrase_metric(enum metric_unit unit, double value);
/* The same for a value that may be uncertain: "≥ 2.1 s", or "-" if nothing was measured. */
struct phrase phrase_metric_value(enum metric_unit unit, const struct metric_value *value);
/* The value of an expression's left side, with its unit if it has one. */
struct phrase phrase_value(const struct expression *expression, double value);

#endif
