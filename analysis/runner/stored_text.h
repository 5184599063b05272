/* The rule for stored runs: their rows are facts, and their text counts only if repeating it gives
 * these rows. The text is read with today's defaults, so it can describe another run. */
#ifndef CONCLAVE_RUNNER_STORED_TEXT_H
#define CONCLAVE_RUNNER_STORED_TEXT_H

#include <inttypes.h>

#include "analysis/runner/load_stored.h"
#include "analysis/runner/run_one.h"

/* Takes the id of the run, and the reason of its comparison. */
#define STORED_TEXT_DIFFERS "Repeated now, run %" PRId64 " differs from the stored run: %s."

bool stored_text_is_of_this_build(const struct stored_run *run);

/* Runs the scenario with the seed and the event limit of the stored run. An endless loop of faults,
 * or the memory limit, also gives a record. `observer` can be NULL. False: *failure says why. */
bool stored_text_simulate(const struct stored_run *run, const struct scenario *scenario,
                          const struct observer *observer, struct run_record *record,
                          struct failure *failure);

/* Decides whether `record` is the stored run, by the rows of agreement.h. With `quiet`, the details
 * name only differences that count. False: *failure says why. */
bool stored_text_compare(struct database *d, struct stored_scenario *stored,
                         const struct run_record *record, bool quiet,
                         struct stored_comparison *comparison, struct failure *failure);

/* stored_scenario_rebuild() for all who say something about the settings of stored runs. It repeats
 * a run of another build, so ask about few runs of each variant. If the run differs or cannot be
 * repeated, there is no `scenario`, and `doubt` is a sentence that says why; else `doubt` is NULL.
 * The `document` stays, for what the text says literally, such as its objectives. */
bool stored_text_rebuild(struct database *d, int64_t run, struct rebuilding how,
                         struct stored_scenario *stored, struct failure *failure);

#endif
