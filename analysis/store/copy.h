/* Copies stored runs, one after the other, from a database of any version into today's tables. */
#ifndef CONCLAVE_STORE_COPY_H
#define CONCLAVE_STORE_COPY_H

#include "analysis/base/failure.h"
#include "analysis/store/names.h"
#include "analysis/store/rows.h"

struct copy_source {
    struct sqlite3 *db; /* borrowed */
    const char *path;   /* for messages; borrowed */
    int version;        /* of the schema */
    int64_t shift;      /* is added to the number of each run; 0 after source_open() */
    struct names names;
    struct sqlite3_stmt *tables[TABLE_COUNT]; /* each stands at its next row */
    bool more[TABLE_COUNT];                   /* whether there is such a row */
};

/* False: *failure says why. source_close() is fine in any case. */
[[nodiscard]] bool source_open(struct copy_source *source, struct sqlite3 *db, int version,
                               const char *path, struct failure *failure);
void source_close(struct copy_source *source);

/* The number that the next run gets. False: there is none. */
[[nodiscard]] bool source_next(const struct copy_source *source, int64_t *run);
/* Copies the next run with all its rows, and goes on to the one after it. */
[[nodiscard]] bool source_copy(struct copy_source *source, struct rows *target,
                               const char *target_path, struct failure *failure);

#endif
