/* `conclave threshold`: finds the value of a setting at which an expression begins to hold. */
#ifndef CONCLAVE_SEARCH_THRESHOLD_H
#define CONCLAVE_SEARCH_THRESHOLD_H

#include "analysis/runner/pool.h"

struct threshold_request {
    struct load_request load;
    struct text_list vary; /* anything but one KEY=A..B is a user error */
    uint64_t seed_first, seed_count;
    struct pool_options pool;
    const char *condition;
    const char *level; /* a share of the seeds, or "any"; NULL: half of them */
    bool json, quiet;
};

/* Prints the threshold. EXIT_FAILED: the range has none, or see checks_reject_search(). */
enum exit_status threshold_find(const struct threshold_request *request);

#endif
