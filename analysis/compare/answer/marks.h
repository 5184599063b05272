/* The failures that a variant's runs can have. Tables, stars and the lines above a grid all read
 * this list, so that none of them omits a failure that another one shows. */
#ifndef CONCLAVE_COMPARE_ANSWER_MARKS_H
#define CONCLAVE_COMPARE_ANSWER_MARKS_H

#include <stdint.h>

struct verdict;

enum failure_mark { /* the worst first */
                    FAILURE_VIOLATION,
                    FAILURE_SPLIT_BRAIN,
                    FAILURE_LATE_WRITES,
                    FAILURE_DOUBLE_GRANTS,
                    FAILURE_STALE_WRITES, /* other than the late writes of split brain */
                    FAILURE_LOST_WRITES,
                    FAILURE_STAYS_DOWN,
                    FAILURE_UNSTABLE, /* outages keep returning, but form no storm */
                    FAILURE_STORMS,
                    FAILURE_MARK_COUNT
};

struct mark_words {
    const char *label;   /* of its line above a grid */
    const char *heading; /* of its column, and in a cell or a legend */
    const char *sign;    /* beside a value */
};
extern const struct mark_words mark_words[FAILURE_MARK_COUNT];

/* In how many runs the group had this failure. Its cell has the mark unless that is 0. */
uint64_t marks_runs(const struct verdict *verdict, uint32_t group, enum failure_mark mark);

#endif
