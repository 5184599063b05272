/* The answer of `conclave tune`, kept beside its runs. The answer rests on more than these runs, so
 * other commands repeat it instead of judging the runs again. */
#ifndef CONCLAVE_STORE_STORED_ADVICE_H
#define CONCLAVE_STORE_STORED_ADVICE_H

#include "analysis/store/query.h"
#include "scenarios/language/text/arena.h"

struct stored_advice {
    const char *sentence;
    const char *choice; /* the name of a variant, or NULL if no settings met the conditions */
    const char *headline, *decision; /* as in JSON; both NULL in a database of 0.3.0 */
};

/* The texts live in the arena. All are NULL if the database has no advice, or if runs were added or
 * deleted since. False: *failure says why. */
[[nodiscard]] bool stored_advice_read(struct database *database, struct arena *arena,
                                      struct stored_advice *advice, struct failure *failure);

/* Stores the advice, unless the database also has runs of another scenario. Call it after the last
 * run, outside a transaction. False with *failure. */
struct store;
[[nodiscard]] bool store_advice(struct store *s, const struct stored_advice *advice,
                                struct failure *failure);

#endif
