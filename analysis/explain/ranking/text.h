/* Writes a ranking of faults as sentences and as JSON. Runs nothing. */
#ifndef CONCLAVE_EXPLAIN_RANKING_TEXT_H
#define CONCLAVE_EXPLAIN_RANKING_TEXT_H

#include <stdio.h>

#include "analysis/base/json.h"
#include "analysis/explain/ranking/ranking.h"

/* Writes a line with the cause of each of these measures, and then the cost of the other entries.
 * Measures with the same cause share a line. If all do, it does not name them, unless
 * `names_measures` is set. Writes nothing if the run has neither faults nor contributors. */
void ranking_print(FILE *out, const struct run_record *record, const struct ranking *ranking,
                   unsigned measures, bool names_measures);
/* The same for a screen, with only the costliest of the other entries. */
void ranking_print_brief(FILE *out, const struct run_record *record, const struct ranking *ranking,
                         unsigned measures);
/* Writes the rest of such a line after its label. The measure must have an attribution. */
void ranking_print_cause(FILE *out, const struct run_record *record, const struct ranking *ranking,
                         enum measure measure);
/* Writes the members `causes`, `untested_causes`, `attributions`, and those of the other seeds. */
void ranking_json(struct json *j, const struct run_record *record, const struct ranking *ranking);
/* Adds the contributors of all measures to the open list. */
void ranking_contributors_json(struct json *j, const struct ranking *ranking);

#endif
