/* Turns the verdict on the runs of a file into its case of the suite. */
#ifndef CONCLAVE_SUITE_CASE_H
#define CONCLAVE_SUITE_CASE_H

#include "analysis/suite/report.h"
#include "analysis/suite/series.h"

/* The case is that of the first scenario, and has the others as its variants. Call it after
 * series_explain(). `is_brief`: see struct verdict_input. */
void case_describe(const struct series *series, const struct run_request *request, bool is_brief,
                   struct suite_case *c);
/* Only sets its `variants`. */
void case_describe_variants(const struct series *series, const struct run_request *request,
                            struct suite_case *c);
/* Adds a check for each of them. */
void case_add_variants(const struct suite_case *c, struct run_verdict *verdict);

/* Why an untested variant fails, although no single run is to blame; a sentence in each line. */
const char *case_gap_lines(struct arena *arena, const struct checked_variant *variant);

#endif
