/* Puts the result of fix_search_run() into sentences and JSON, in the system's own words. */
#ifndef CONCLAVE_ADVICE_FIX_WORDS_H
#define CONCLAVE_ADVICE_FIX_WORDS_H

#include "analysis/base/json.h"
#include "analysis/operate/advice/faults/words.h"
#include "analysis/operate/advice/fix/search.h"

/* Writes the list "cures", whose entries have "settings", "removes", "cost" and "source". A lack of
 * memory shows in search->arena. */
void fix_search_write_json(struct json *j, struct fix_search *search);

/* ---- The parts, without a capital and a full stop */

/* "nopreempt true", "equal priorities and ttl 60" */
void fix_write_name(FILE *out, const struct fix *c);
/* "1 master change instead of 8", "no lost writes" */
void fix_write_effect(FILE *out, const struct fix_search *search, const struct fix *c);
/* Whether the search's runs have clients, so that PROBLEM_OUTAGE is the time without writes. */
bool fix_counts_writes(const struct fix_search *search);
/* "downtime grows from 9.9 s to 18 s"; or "" */
struct phrase fix_longer_wait(const struct fix_search *search, const struct fix *c);
/* `before` and its drawbacks, such as "it needs version 3.0 or later"; or nothing. */
void fix_write_cost(FILE *out, const char *before, const struct fix_search *search,
                    const struct fix *c);
/* Adds an object to an open list. */
void fix_write_json(struct json *j, struct fix_search *search, const struct fix *c);

/* PROBLEM_BIT() of each problem whose value the effect or the cost names. */
uint32_t fix_problems_reported(const struct fix_search *search, const struct fix *c);
/* The impact in its retest, or else in the search. */
const struct impact *fix_impact(const struct fix_search *search, const struct fix *c);
/* Writes the list "remains", and "tried". */
void fix_write_json_remains(struct json *j, uint32_t remains, enum retest_result result);

/* "8 min a day", or "20 min a year". */
struct phrase fix_time_a_year(double seconds);
/* A number with two digits. */
struct phrase fix_number(double number);

/* ---- Words for the figures of trials, which are not headline metrics; see labels.h */

/* What trial_outage() measures: "write outage", or "interruption" if the leader's work is something
 * else than writes. */
const char *noun_of_trial_outage(const struct scenario *scenario);
/* What PROBLEM_LEADER_CHANGES counts, if leaders may have won again: "election", or "promotion"
 * where an older leader can also return without an election, as in Bully and VRRP. */
const char *noun_of_promotions(const struct scenario *scenario);
/* The same, but "leader change", in the system's words, if no leader won again. */
struct phrase noun_of_changes(const struct scenario *scenario, bool reelects);
/* The same after a mean number: "1 leader change", "2.5 elections". */
struct phrase changes_counted(const struct scenario *scenario, double count, bool reelects);
/* The same with "a" or "an". */
struct phrase noun_of_one_change(const struct scenario *scenario, bool reelects);

#endif
