/* What a sweep is going to run. The table `sweep` holds it, so that a merge knows which runs are
 * missing. */
#ifndef CONCLAVE_STORE_SWEEP_PLAN_H
#define CONCLAVE_STORE_SWEEP_PLAN_H

#include <stdint.h>

#include "analysis/base/failure.h"
#include "analysis/store/query.h"
#include "scenarios/language/text/arena.h"

struct sqlite3;

/* The runs have the numbers 1 to variant_count * seed_count: first all seeds of the first variant,
 * and so on. Shard i has the runs of which the number minus 1, modulo shard_count, is i. The
 * database adds the offset of numbering.h. */
struct sweep_plan {
    uint64_t variant_count, seed_first, seed_count;
    uint64_t shard_count; /* 1 after all shards were merged */
    enum seed_choice {
        SEEDS_FIXED,
        SEEDS_CHOSEN, /* by `--runs auto`: each variant has the first seeds that it needed */
        SEEDS_GROWING, /* `--runs auto` has not ended */
        SEEDS_UNTIL,   /* --until has not ended; afterwards, it removes its plan */
    } seeds;
};

[[nodiscard]] bool sweep_plan_is_auto(const struct sweep_plan *plan);
/* Whether the plan has a run with this number, less the offset, and this seed. `run --db` can give
 * the number of a missing run to another one. */
[[nodiscard]] bool sweep_plan_has(const struct sweep_plan *plan, int64_t number, int64_t seed);
/* The same for a run of the seeds to which --resume has added those of the plan. */
[[nodiscard]] bool sweep_plan_follows(const struct sweep_plan *plan, int64_t number, int64_t seed);
/* The test of completeness, for every command. `absent` runs of the plan are not stored. */
[[nodiscard]] bool sweep_plan_is_complete(const struct sweep_plan *plan, uint64_t absent);

/* Stores the plan instead of the one before; NULL removes it. Changes nothing if the database has
 * the same plan. This function and the next one return false after an error that SQLite knows. */
[[nodiscard]] bool sweep_plan_write(struct sqlite3 *db, const struct sweep_plan *plan);
/* All fields become 0 if the database has no plan, because its runs are not from a whole sweep. */
[[nodiscard]] bool sweep_plan_read(struct sqlite3 *db, struct sweep_plan *plan);

/* The same for a database of any version. False with *failure. */
[[nodiscard]] bool sweep_plan_of(struct database *database, struct sweep_plan *plan,
                                 struct failure *failure);

/* ---- Missing runs ---------------------------------------------------------------------------- */

#define MISSING_SHARDS_MAX 4096u

/* Finds the runs that a merge of shards does not have. */
struct missing {
    struct sweep_plan plan; /* of all databases together */
    bool unknown;           /* no database has a plan */
    uint64_t next;          /* the number that the next run should have, minus 1 */
    uint64_t count;
    uint64_t earlier_count; /* of stored runs that the plan follows */
    uint64_t by_shard[MISSING_SHARDS_MAX], first[MISSING_SHARDS_MAX]; /* the index of the first */
};

/* Adds the plan of a database. False: the database belongs to another sweep, and *failure says so.
 */
[[nodiscard]] bool missing_add_plan(struct missing *missing, const struct sweep_plan *plan,
                                    const char *path, struct failure *failure);
/* Passes over a run that is there. Call it for the runs in the order of their numbers, and at the
 * end with INT64_MAX. */
void missing_pass(struct missing *missing, int64_t run);
/* Whether runs are known to be missing. `--runs auto` needs only some of the seeds of its plan. */
[[nodiscard]] bool missing_any(const struct missing *missing);
/* Says which runs are missing, if any are. The caller frees the text. */
char *missing_text(const struct missing *missing);

#define SWEEP_INCOMPLETE "The sweep is incomplete"
#define SWEEP_COMPLETE_CASE "the result is complete" /* for JUnit */

/* *clause says how many runs are missing, and what to do. It is NULL if none is, or if the database
 * has no plan. False with *failure. */
[[nodiscard]] bool missing_runs_read(struct database *database, struct arena *arena,
                                     const char **clause, struct failure *failure);

#endif
