/* The error for faults with `when` that trigger themselves or each other. */
#ifndef CONCLAVE_RUNNER_FAULT_LOOP_H
#define CONCLAVE_RUNNER_FAULT_LOOP_H

#include "analysis/base/failure.h"
#include "analysis/record/run_record.h"

/* For worker_run(): remembers how this thread's run has ended. NULL is fine. */
void fault_loop_note(const struct world *w);
/* `record` is this thread's latest run. False: such faults ended it, and *failure names them. */
bool fault_loop_check(const struct run_record *record, struct failure *failure);

#endif
