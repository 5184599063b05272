/* The answer of `compare`, as the title of a plot and in its caption. */
#ifndef CONCLAVE_PLOT_ANSWER_H
#define CONCLAVE_PLOT_ANSWER_H

#include "analysis/plot/plot.h"

/* False for the user's own view, because the answer would rest on other variants or values than
 * the plot shows. */
bool answer_applies(const struct plot_runs *runs, const struct plot_request *request);

/* Makes the answer the title, if it applies and the user gives none. The chart gets the warnings of
 * the answer in any case. False: *failure says why. */
bool answer_tell(struct database *database, struct plot_runs *runs,
                 const struct plot_request *request, struct chart *chart, struct failure *failure);

/* Gives the chart the whole answer for its caption, if it prefers any variant, or finds the best
 * one untested. The command prints it; a report has it already. `answer` can be NULL. */
void answer_quote(struct chart *chart, const struct answer *answer);

#endif
