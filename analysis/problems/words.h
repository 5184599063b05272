/* Puts problems into words and into JSON, in the same way for every command. */
#ifndef CONCLAVE_PROBLEMS_WORDS_H
#define CONCLAVE_PROBLEMS_WORDS_H

#include <stdio.h>

#include "analysis/base/json.h"
#include "analysis/problems/problems.h"

/* Writes a problem that the runs have as a clause, without a capital and a full stop, in the
 * system's own words: "two masters could commit for 87 s (split brain)". For several runs, it
 * begins with "in 3 of 10 runs, ". */
void problem_write(FILE *out, const struct wording *wording, const struct problems *problems,
                   enum problem_kind kind);
/* Why a split brain is by design, as a clause in the usual words of wording.h. */
const char *problem_design(const struct problem *split_brain);
/* As problem_write(), with a capital, for a sentence that goes on. */
void problem_write_opening(FILE *out, const struct wording *wording,
                           const struct problems *problems, enum problem_kind kind);
/* The same as a sentence. */
void problem_write_sentence(FILE *out, const struct wording *wording,
                            const struct problems *problems, enum problem_kind kind);

/* For a run that ends in an outage: a blank and a sentence on what a longer run has shown; or
 * nothing. */
void problem_write_prognosis(FILE *out, const struct run_record *record);

/* Adds an object for one problem to an open list. `variant` can be NULL. */
void problem_write_json(struct json *j, const struct problems *problems, enum problem_kind kind,
                        const char *variant);
/* Writes the list "harms" of an answer without variants, the worst first. */
void problems_write_json(struct json *j, const struct problems *problems);

#endif
