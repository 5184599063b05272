/* The parts of a search that several commands write as JSON. analysis/reference/json_keys.c
 * explains the keys. */
#ifndef CONCLAVE_ADVISER_JSON_H
#define CONCLAVE_ADVISER_JSON_H

#include "analysis/adviser/words.h"
#include "analysis/base/json.h"
#include "analysis/checks/checks.h"

/* Writes KEY=VALUE for each change into the open list. */
void changes_write_set(struct json *j, struct advice_search *search,
                       const struct fix_changes *changes);

/* Writes the list "goals". `checks` is the verdict of `run` on the candidate, or NULL. It decides
 * each of its goals that no trial fails. */
void candidate_write_goals(struct json *j, const struct advice_search *search,
                           const struct candidate *candidate, const struct checks *checks);

/* Writes the keys "remains", which includes the problems of the scenario and the trial, and
 * "tried". */
void candidate_write_remains(struct json *j, const struct advice_search *search,
                             const struct candidate *candidate, unsigned trial);

/* Adds an entry for the candidate to an open list "cures". */
void candidate_write_fix(struct json *j, struct advice_search *search,
                         const struct candidate *candidate, unsigned trial);

/* Who recommends the first of the adjustments from `first` on that has a source; or NULL. */
const char *candidate_source(const struct candidate *candidate, unsigned first);

#endif
