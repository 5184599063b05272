/* Repeats a finished run to look at a part of it. False: *failure says why. */
#ifndef CONCLAVE_EXPLAIN_HISTORY_REPLAY_H
#define CONCLAVE_EXPLAIN_HISTORY_REPLAY_H

#include "analysis/explain/history/history.h"
#include "analysis/record/program_notes.h"
#include "analysis/runner/run_one.h"

/* An event limit that has ended the run also ends its repetition. */
bool replay_observed(const struct run_record *record, const struct observer *observer,
                     struct failure *failure);
/* Replaces the contents of *h by the records of this window. */
bool replay_history(const struct run_record *record, struct sim_range window, struct history *h,
                    struct failure *failure);
/* Calls `inspect` once: just after the instant `at`, or at the end of the run. */
bool replay_inspect(const struct run_record *record, sim_ns at,
                    void (*inspect)(void *context, const struct world *w), void *context,
                    struct failure *failure);
/* Passes the notes of a program (--program) to `read`. `observer` can be NULL. */
bool replay_notes(const struct run_record *record, const struct observer *observer,
                  void (*read)(void *context, const struct program_note *note), void *context,
                  struct failure *failure);

#endif
