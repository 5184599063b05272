/* What the other cells of a row say about its time: whether the probe got an answer, and how many
 * probes were lost. */
#ifndef CONCLAVE_LANGUAGE_SAMPLES_OUTCOME_H
#define CONCLAVE_LANGUAGE_SAMPLES_OUTCOME_H

#include "scenarios/language/samples/table.h"

#define OUTCOME_COLUMNS_MAX 64u

enum outcome_role {
    OUTCOME_OTHER,     /* it counts only beside a time like 0 */
    OUTCOME_UNRELATED, /* `retry_success`, `loss_threshold`: its name says nothing */
    OUTCOME_STATUS,
    OUTCOME_SUCCESS,
    OUTCOME_FAILURE, /* `failed`, `timed_out` */
    OUTCOME_TIMEOUT, /* a flag, or a setting */
    OUTCOME_LOSS
};

struct outcome_column {
    enum outcome_role role;
    bool is_unclear;                /* its name has further words, as in `loss_up` */
    bool has_no, has_other_numbers; /* among its cells: 0 or `false`; numbers besides 0 and 1 */
};

struct outcome_columns {
    uint32_t times;
    uint32_t loss;   /* the number of columns if there is none */
    bool is_percent; /* the name of that column says so */
    bool can_tell;   /* the name of some column speaks of answers or losses */
    struct outcome_column all[OUTCOME_COLUMNS_MAX];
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
