/* The advice of `why`, `shrink` and `logs`. It is that of `tune` (search.h), but these commands ask
 * for it only if a run has a problem. For a program, they try fewer candidates, and for a server
 * none. */
#ifndef CONCLAVE_ADVISER_OF_RUN_H
#define CONCLAVE_ADVISER_OF_RUN_H

#include "analysis/adviser/goals.h"
#include "analysis/base/json.h"

#define LABEL_WIDTH 9         /* with the two spaces after the longest label */
#define MANY_LEADER_CHANGES 5 /* in a run are a problem, even without a mark of the summary */

struct run_advice;

/* These two return NULL if *failure says why. The scenario and the options must outlive the
 * advice. */

/* The record needs its prognosis. */
struct run_advice *run_advice_find(const struct run_record *record,
                                   const struct goal_options *options, struct failure *failure);
/* The same for a scenario that is known to have a problem. */
struct run_advice *run_advice_find_for(const struct scenario *scenario, struct failure *failure);

/* Frees the advice, which can be NULL. */
void run_advice_close(struct run_advice *advice);

/* The scenario with the change that it names, which the caller owns; NULL if there is none. */
struct scenario *run_advice_apply(struct run_advice *advice);

/* Writes an empty line and the advice; nothing if the run has no problem, or nothing can change. */
void run_advice_print(FILE *out, struct run_advice *advice);

/* The same without the table, as sentences for a document, which the advice owns. NULL if there is
 * no advice, or if it is to keep the settings. */
const char *run_advice_sentences(struct run_advice *advice);

/* Writes the section of --all with the whole table; nothing without a change. */
void run_advice_print_tests(FILE *out, struct run_advice *advice);
/* The change as "--set …", which the advice owns; or NULL. */
const char *run_advice_options(struct run_advice *advice);

/* Writes the keys "changes", "changes_tried" and "cures". */
void run_advice_write_json(struct json *j, struct run_advice *advice);

#endif
