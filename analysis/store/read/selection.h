/* Reads the rows of a query into a struct of the caller, one after the other:
 *
 *     struct stored_fault fault;
 *     struct selection faults = select_faults(database, run, &fault, failure);
 *     while (selection_next(&faults))
 *         puts(fault.kind);
 *     return selection_close(&faults);
 *
 * Times of the type double are in seconds. A text is valid until the next row. SQL's NULL becomes
 * NAN, NO_NUMBER, false or "". A selection that fails has no more rows, and closing it says so. */
#ifndef CONCLAVE_STORE_READ_SELECTION_H
#define CONCLAVE_STORE_READ_SELECTION_H

#include <stddef.h>

#include "analysis/store/query.h"

#define ALL_RUNS INT64_C(-1)
#define NO_NUMBER INT64_MIN
#define SELECTED_MAX 10

struct selected {
    const char *sql; /* NULL: there are no more columns */
    enum { SELECTED_NUMBER, SELECTED_REAL, SELECTED_FLAG, SELECTED_TEXT } type;
    void *into;
};

/* Rows that need no query; see kept_values.h. */
struct selection_in_memory {
    bool (*next)(struct selection_in_memory *s); /* NULL: the rows come from a query */
    const void *rows;
    void *into;
    size_t at, end;
};

struct selection {
    struct selected columns[SELECTED_MAX];
    struct database_cursor *cursor;
    struct failure *failure;
    struct selection_in_memory memory;
};

[[nodiscard]] bool selection_next(struct selection *s);
/* Begins a selection about one run again, for another run. */
void selection_again(struct selection *s, int64_t run);
/* False: the failure that the selection was opened with says why. */
[[nodiscard]] bool selection_close(struct selection *s);

/* ---- For analysis/store only ----------------------------------------------------------------- */

/* A column of a query, and the address that receives it. */
/* clang-format off */
#define INTO(address, sql) \
    {sql, _Generic((address), int64_t *: SELECTED_NUMBER, double *: SELECTED_REAL, \
                   bool *: SELECTED_FLAG, const char **: SELECTED_TEXT), (void *) (address)}
/* clang-format on */
typedef const struct selected selected_columns[SELECTED_MAX];

/* `from` is the query behind FROM, in the format of sqlite3_mprintf(). `run` is the value of ?1. */
struct selection selection_open(struct database *d, selected_columns columns, int64_t run,
                                struct failure *failure, const char *from, ...);
/* Reads the first row, if there is one, and closes. The columns must not be texts. */
[[nodiscard]] bool selection_first(struct selection s);

#endif
