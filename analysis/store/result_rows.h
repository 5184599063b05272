/* Turns the result of a simulated run into rows: its elections, faults, metrics and so on. */
#ifndef CONCLAVE_STORE_RESULT_ROWS_H
#define CONCLAVE_STORE_RESULT_ROWS_H

#include "analysis/record/run_record.h"
#include "analysis/store/rows.h"

/* Writes all tables except for `run` and `origin`. False: as in rows.h. */
[[nodiscard]] bool result_rows_write(struct rows *rows, const struct run_record *record);

#endif
