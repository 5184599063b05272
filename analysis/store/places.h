/* The order of the variants after `sweep --replace --variant`. The new runs get the highest
 * numbers, so their order no longer shows it. The private table exists only after such a sweep. */
#ifndef CONCLAVE_STORE_PLACES_H
#define CONCLAVE_STORE_PLACES_H

#include "analysis/store/old_runs.h"

#define PLACES_TABLE "conclave_variant_place"

struct database;

/* These functions return false after an error that SQLite knows. */

/* Call it before the runs that meet the condition `replaced` are deleted. A variant with a new name
 * follows its predecessor in the sweep, or else takes the first place that becomes free. */
[[nodiscard]] bool places_keep(struct sqlite3 *db, const struct sweep_scope *scope,
                               const char *replaced);
[[nodiscard]] bool places_copy(struct sqlite3 *from, struct sqlite3 *to);
/* Lower places come first, and several variants can have the same one. INT64_MAX: it has none. */
[[nodiscard]] bool place_read(struct database *database, const char *variant, int64_t *place);

#endif
