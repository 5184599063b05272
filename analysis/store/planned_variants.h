/* The variants that a sharded sweep is going to run. A shard can lack all runs of a variant, so its
 * runs do not show whether it had the same options as another shard. The private table exists only
 * while the plan has several shards. */
#ifndef CONCLAVE_STORE_PLANNED_VARIANTS_H
#define CONCLAVE_STORE_PLANNED_VARIANTS_H

#include "analysis/store/identity.h"

#define PLANNED_VARIANTS_TABLE "conclave_planned_variant"

struct sqlite3;

/* In the order of the plan. Only the name, the algorithm and the settings of each are stored. */
struct planned_variants {
    struct variant_identity *all;
    unsigned count;
};

/* Stores them instead of those before; none removes the table. This function and the next one
 * return false after an error that SQLite knows. */
[[nodiscard]] bool planned_variants_write(struct sqlite3 *db,
                                          const struct planned_variants *variants);
/* Gives none for a database without the table. The arena holds them. */
[[nodiscard]] bool planned_variants_read(struct sqlite3 *db, struct arena *arena,
                                         struct planned_variants *variants);

/* As identity_difference(), for the parts that are stored. */
const char *planned_variant_difference(struct arena *arena, const struct variant_identity *own,
                                       const struct variant_identity *planned);

#endif
