/* `conclave hunt`: finds seeds for which an expression over the metrics holds. */
#ifndef CONCLAVE_SEARCH_HUNT_H
#define CONCLAVE_SEARCH_HUNT_H

#include "analysis/runner/pool.h"

struct hunt_request {
    struct plan_request plan;
    struct pool_options pool;
    const char *condition;
    uint64_t limit; /* stop after so many matches; at least 1 */
    bool strongest; /* search all seeds instead, and list the `limit` strongest matches */
    bool json, quiet;
};

/* Prints the matches. EXIT_FAILED: there is none, or see checks_reject_search(). */
enum exit_status hunt_seeds(const struct hunt_request *request);

#endif
