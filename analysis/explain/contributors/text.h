/* Writes the contributors that cause a problem as sentences and as JSON. Runs nothing. */
#ifndef CONCLAVE_EXPLAIN_CONTRIBUTORS_TEXT_H
#define CONCLAVE_EXPLAIN_CONTRIBUTORS_TEXT_H

#include <stdio.h>

#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "analysis/explain/contributors/find.h"

/* Begins the line of a contributor that causes the problem only with the cause above it. */
#define CONTRIBUTORS_LABEL "Together with: "

/* For a problem that needs no fault: writes the sentence after "Cause: ", without the evidence.
 * If nothing was found, it says so. */
void contributors_print_names(FILE *out, const struct scenario *scenario,
                              const struct contributor_findings *found);
/* "the problem disappears in 8 of 8 affected runs" */
struct phrase contributors_effect(const struct contributor_finding *finding);
/* Writes a line with the evidence for each finding; the first begins with `label`. */
void contributors_print(FILE *out, const char *label, const struct run_record *record,
                        const struct contributor_findings *found);
/* Continues a line with the findings. It leaves out the values with which they were tested, which
 * a reader would take for a fix that nobody has verified. */
void contributors_print_briefly(FILE *out, const struct scenario *scenario,
                                const struct contributor_findings *found);
/* Adds an element for each finding to the open list. `of` names the problem. */
void contributors_json(struct json *j, const char *of, const struct contributor_findings *found);

#endif
