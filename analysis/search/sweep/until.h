/* `sweep --until`: stops when the confidence interval of a metric is narrow enough. */
#ifndef CONCLAVE_SEARCH_SWEEP_UNTIL_H
#define CONCLAVE_SEARCH_SWEEP_UNTIL_H

#include <stdio.h>

#include "analysis/base/failure.h"
#include "analysis/base/json.h"
#include "analysis/runner/run_one.h"
#include "analysis/variants/table.h"

struct until {
    const struct metric_info *metric;
    double tightness; /* the largest allowed half width of the interval, as a share of the value */
    bool pools_samples;
    struct table_row *variants; /* owned */
    unsigned variant_count;
};

/* Reads a text like "election_time.p99 ± 5%" or "election_time.p99 +- 5%". False: *failure says
 * what is wrong. Call until_close() in any case. */
bool until_open(struct until *until, const char *text, unsigned variants, struct failure *failure);
void until_close(struct until *until);

void until_add(struct until *until, unsigned variant, const struct run_record *record);
/* Whether the 95 % interval of every variant is narrow enough. */
bool until_reached(struct until *until);
/* Prints a line for each variant: the value, its interval, and whether that is narrow enough. */
void until_tell(struct until *until, char *const *names, FILE *out);
/* Writes the same as the JSON member `until`. An unknown bound is null. */

void until_write_json(struct until *until, char *const *names, struct json *j);

#endif
