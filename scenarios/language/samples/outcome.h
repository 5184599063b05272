/* What the other cells of a row say about its time: whether the probe got an answer, and how many
 * probes were lost. */
#ifndef CONCLAVE_LANGUAGE_SAMPLES_OUTCOME_H
#define CONCLAVE_LANGUAGE_SAMPLES_OUTCOME_H

#include "scenarios/language/samples/table.h"

struct outcome_columns {
    uint32_t times;
    uint32_t loss;                /* the number of columns if there is none */
    bool is_percent;              /* the name of that column says so */
    uint64_t statuses;            /* a bit for each column with a name like `status` */
    uint64_t timeouts, successes; /* the same for `timed_out` and `success` */
};

struct outcome {
    bool is_answered; /* otherwise the time is a placeholder, such as 0 or the timeout */
    double loss;      /* from 0 to 1; NAN if the row does not tell */
};

struct outcome_columns outcome_columns_of(const struct text_table *t, uint32_t times);
/* False after a refusal. */
bool read_outcome(struct samples *s, const struct text_table *t, const struct outcome_columns *c,
                  struct slice row, struct outcome *into);

#endif
