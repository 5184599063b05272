/* The output for a misconfigured cluster. No trial models the misconfiguration, so it claims
 * nothing about what the cluster survives. The trials only decide the exit status and the
 * alerts. */
#ifndef CONCLAVE_REVIEW_MISCONFIGURED_H
#define CONCLAVE_REVIEW_MISCONFIGURED_H

#include "analysis/operate/review/answer.h"
#include "analysis/report/sheet.h"

/* Both write to standard output. */
void misconfigured_print(const struct reviews *all);
void misconfigured_print_json(const struct reviews *all);
/* The title and the answer of the report. */
void misconfigured_put(const struct sheet *sheet, const struct reviews *all);

#endif
