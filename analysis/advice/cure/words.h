/* Puts the result of cures_find() into sentences and JSON, in the system's own words. */
#ifndef CONCLAVE_ADVICE_CURE_WORDS_H
#define CONCLAVE_ADVICE_CURE_WORDS_H

#include "analysis/advice/cure/cure.h"
#include "analysis/base/json.h"

/* For an answer that has already named the harm; cures_best() must not be NULL. One sentence:
 * "Cure: nopreempt true (1 change of master instead of 8), but the address stays on the backup." A
 * trade begins with "Trade-off: ", and says what speaks against it. */
void cures_write_sentence(FILE *out, const struct cures *cures);
/* Writes the list "cures", whose entries have "settings", "removes", "cost" and "source". A lack of
 * memory shows in cures->arena. */
void cures_write_json(struct json *j, struct cures *cures);

/* ---- The parts, without a capital and a full stop */

/* "nopreempt true", "equal priorities and ttl 60" */
void cure_write_name(FILE *out, const struct cure *c);
/* "1 change of master instead of 8", "no lost writes" */
void cure_write_effect(FILE *out, const struct cures *cures, const struct cure *c);
/* "clients wait longer (18 s instead of 9.9 s)"; or "" */
struct phrase cure_longer_wait(const struct cures *cures, const struct cure *c);
bool cure_has_cost(const struct cures *cures, const struct cure *c);
/* What speaks against it: "a crash usually costs 5 s instead of 1.2 s". */
void cure_write_cost(FILE *out, const struct cures *cures, const struct cure *c);
/* Writes the list "settings". */
void cure_write_settings(struct json *j, const struct cure *c);
/* Adds an object to an open list. */
void cure_write_json(struct json *j, struct cures *cures, const struct cure *c);

/* HARM_BIT() of each harm whose figure the effect or the cost names. */
uint32_t cure_harms_told(const struct cures *cures, const struct cure *c);
/* The figures of its last runs, or else those of the search. */
const struct impact *cure_figures(const struct cures *cures, const struct cure *c);
/* Writes the list "remains", and "tried". */
void cure_write_json_remains(struct json *j, uint32_t remains, enum retest_result result);

/* "8 min a day", or "20 min a year". */
struct phrase cure_time_a_year(double seconds);
/* A number with two digits. */
struct phrase cure_number(double number);

#endif
