/* The rates of false failovers in the table `conclave_rate`. An open database also keeps those that
 * a command has estimated, so that it makes each estimate once. */
#ifndef CONCLAVE_STORE_STORED_RATES_H
#define CONCLAVE_STORE_STORED_RATES_H

#include "analysis/record/rate.h"
#include "analysis/store/query.h"
#include "scenarios/language/text/arena.h"

struct kept_rate {
    int64_t run; /* the first one of its variant */
    struct rate rate;
    bool is_final;   /* this program cannot add runs to it */
    bool is_changed; /* since it was read */
    struct kept_rate *next;
};

/* All zero is a valid, empty list. */
struct kept_rates {
    struct kept_rate *first;
    struct rate_work work; /* a command can set it */
    struct arena arena;
};

/* The database owns the result, which has an unknown rate if none is stored. NULL with *failure. */
struct kept_rate *stored_rate_of(struct database *d, int64_t run, struct failure *failure);

struct store;
/* Stores the rates that have changed in `d`, which reads the same file. Call it outside a
 * transaction. False with *failure. */
[[nodiscard]] bool stored_rates_write(struct store *s, struct database *d, struct failure *failure);

#endif
