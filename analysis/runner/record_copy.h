/* Puts the result of a world into a record, which must have its scenario. The record also gets room
 * for its expectations and causes. */
#ifndef CONCLAVE_RUNNER_RECORD_COPY_H
#define CONCLAVE_RUNNER_RECORD_COPY_H

#include "analysis/record/run_record.h"

void record_copy_result(const struct run_result *from, struct run_record *record);
/* The same, but the rows stay in the world's memory. */
void record_share_result(const struct run_result *from, struct run_record *record);
/* The room for `cause_faults`. */
uint32_t *record_cause_faults(const struct run_record *record);

/* For programs that copy many results. glibc would give the memory of each copy back to the system,
 * and get the same pages again, filled with zeros, for the next copy. */
void record_keep_freed_memory(void);

#endif
