/* A rate of false failovers as text and as JSON. All commands print it with these functions. They
 * name no days of the estimate, because most of these are not simulated. */
#ifndef CONCLAVE_RATE_WORDS_H
#define CONCLAVE_RATE_WORDS_H

#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "analysis/rate/rule.h"
#include "scenarios/language/text/arena.h"

/* For a cell: "19/day", "2/month"; without a false failover, the upper end "<5/year". "none" if the
 * scenario is undisturbed, and "-" if the rate is unknown. "≥5/year" if rate_is_partial(). */
struct phrase rate_cell(const struct rate *rate);
/* For a sentence: "19 a day", or with the noun "19 false failovers a day". Without a false
 * failover: "none seen, so under 5 a year". If rate_is_partial(): "5 a year or more". */
struct phrase rate_words(const struct rate *rate);
struct phrase rate_words_with_noun(const struct rate *rate);
/* "1 a month" */
struct phrase rate_limit_words(struct rate_limit limit);

/* The following return a sentence, or NULL if it does not apply. */

/* For a rate that passes: that the limit is not proven. */
const char *rate_doubt(struct arena *arena, const struct rate *rate, struct rate_limit limit);
/* That a recording proves nothing beyond its span. */
const char *rate_span(struct arena *arena, const struct rate *rate);
/* That a fault which happens once causes most false failovers, and what to write instead. */
const char *rate_daily_note(struct arena *arena, const struct rate *rate);

/* Follows a number of runs, after rate_is_contradicted(). */
#define RATE_OMITS_FAULTS "false failovers after faults that the estimate omits, such as failures"

/* Why a rate is RATE_TOO_LITTLE_COVERED, as a clause. */
const char *rate_lack_words(struct arena *arena, const struct rate *rate, struct rate_limit limit);

/* Writes the keys "false_failovers_per_day" and "counted_as_daily". `repeat` can be NULL. */
void rate_put(struct json *j, const struct rate *rate, const char *repeat);

#endif
