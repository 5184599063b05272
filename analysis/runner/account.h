/* The events of a run as lines of text in the order of time: leaders, elections, faults and
 * violations. A stored run and a new run give the same lines, so that they can be compared. */
#ifndef CONCLAVE_RUNNER_ACCOUNT_H
#define CONCLAVE_RUNNER_ACCOUNT_H

#include <stddef.h>

#include "analysis/runner/run_one.h"
#include "analysis/store/query.h"
#include "scenarios/language/text/arena.h"

struct account_line {
    sim_ns at;
    const char *text;
};

struct account {
    struct arena *arena;
    struct account_line *lines;
    size_t count;
};

/* Add the lines of a run to *account, which has only an arena at first.
 * False: *failure says why. */
bool account_of_stored(struct account *account, struct database *d, int64_t run,
                       struct failure *failure);
bool account_of_run(struct account *account, const struct run_record *record,
                    struct failure *failure);

/* Removes the count of messages from each election. If memory is out, the arena has failed. */
void account_omit_messages(struct account *account);

/* Index of the first line that differs or that only one account has; SIZE_MAX if they are equal. */
size_t account_difference(const struct account *a, const struct account *b);

#endif
