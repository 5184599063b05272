/* A rate of false failovers as text and as JSON. All commands print it with these functions, in the
 * unit of its limit: a month, or the period of the user's objective. */
#ifndef CONCLAVE_RATE_WORDS_H
#define CONCLAVE_RATE_WORDS_H

#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "analysis/rate/rule.h"
#include "scenarios/language/text/arena.h"

/* For a cell: "29/month", "<1/year" or "none found". "none" if the scenario is undisturbed, and "-"
 * if the rate is unknown. */
struct phrase rate_cell(const struct rate *rate, struct rate_limit limit);
/* For a sentence: "29 a month" or "under 1 a year"; with the noun, "29 false failovers a month".
 * Both end with rate_leader_words(). */
struct phrase rate_words(const struct rate *rate, struct rate_limit limit);
struct phrase rate_words_with_noun(const struct rate *rate, struct rate_limit limit);
/* " if sfo leads", where another leader has a clearly lower rate; otherwise "". */
struct phrase rate_leader_words(const struct rate *rate, struct rate_limit limit);
/* ", mostly from pauses", if one kind of fault causes most of them; otherwise "". */
struct phrase rate_cause_words(const struct rate *rate);
/* "1 a month"; and for a cell, "1/month". */
struct phrase rate_limit_words(struct rate_limit limit);
struct phrase rate_limit_cell(struct rate_limit limit);
/* Below this rate a day, these functions give a bound instead of the value. */
double rate_display_floor(double limit_per_day);
bool rate_is_below_display(const struct rate *rate, struct rate_limit limit);

/* The following return a sentence, or NULL if it does not apply. */

/* For a rate that passes: that the limit is not proven. */
const char *rate_doubt(struct arena *arena, const struct rate *rate, struct rate_limit limit);
/* That a recording proves nothing beyond its span. */
const char *rate_span(struct arena *arena, const struct rate *rate);
/* That an earlier version has made the estimate. */
const char *rate_version_note(struct arena *arena, const struct rate *rate);

/* The following return a clause. */

/* Follows a number of runs, after rate_is_contradicted(). */
const char *rate_omission_words(struct arena *arena, const struct rate *rate);
/* That a stall of the scenario has no rate, and what to write instead; or NULL. */
const char *rate_single_stall_words(struct arena *arena, const struct rate *rate);
/* Why a rate is not proven. */
const char *rate_lack_words(struct arena *arena, const struct rate *rate, struct rate_limit limit);

/* Writes the key "false_failovers_per_day". `repeat` can be NULL. */
void rate_put(struct json *j, const struct rate *rate, const char *repeat);

#endif
