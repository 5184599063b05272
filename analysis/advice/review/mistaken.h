/* The answer for a cluster with a mistake in its set-up. No trial has the mistake, so this answer
 * says nothing of what the cluster survives. The trials only decide the exit status and the alerts.
 */
#ifndef CONCLAVE_ADVICE_REVIEW_MISTAKEN_H
#define CONCLAVE_ADVICE_REVIEW_MISTAKEN_H

#include "analysis/advice/review/answer.h"
#include "analysis/base/sheet.h"

/* Both write to standard output. */
void mistaken_print(const struct reviews *all);
void mistaken_print_json(const struct reviews *all);
/* The title and the answer of the page. */
void mistaken_put(const struct sheet *sheet, const struct reviews *all);

#endif
