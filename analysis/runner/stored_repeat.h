/* Repeats a stored run, and tells whether it is still the same run. Every command that shows a
 * stored run does so through this module. */
#ifndef CONCLAVE_RUNNER_STORED_REPEAT_H
#define CONCLAVE_RUNNER_STORED_REPEAT_H

#include "analysis/base/json.h"
#include "analysis/record/run_record.h"
#include "analysis/runner/load_stored.h"

/* For a command that shows the repetition instead of the stored rows. */
#define STORED_REPEAT_LABEL "  The result is that of today's run, not of the stored one.\n"
#define STORED_REPEAT_USE_VERSION "  To repeat the stored run, use Conclave %s.\n"

struct stored_repeat {
    const struct observer *observer;  /* or NULL */
    const struct scenario **scenario; /* gets the scenario before the observer starts; or NULL */
    bool takes_any_end; /* also an endless loop of faults, or the memory limit, gives a record */
    bool quiet;         /* the details name only differences that count */
};

/* Loads the run as load_stored_asked() does, simulates it into *record, and compares the two.
 * Errors go to standard error. In any case, free *record first, and then *stored. */
enum exit_status stored_repeat(const struct load_request *request, struct stored_repeat how,
                               struct loaded_run *stored, struct run_record *record);
/* Its last step, for a caller whose simulation needs the loaded run: sets stored->comparison. A run
 * that `is_changed` is not compared. False: *failure says why. */
bool stored_repeat_compare(struct loaded_run *stored, const struct run_record *record, bool quiet,
                           struct failure *failure);

bool stored_repeat_is_of_this_build(const struct stored_run *run);
/* If the run differs: says so and why, and then writes `after`. */
void stored_repeat_warn(FILE *out, const struct loaded_run *stored, const char *after);
/* Writes the key "stored_run", if the scenario stems from one that was compared. */
void stored_repeat_put_json(struct json *j, const struct scenario *scenario);

#endif
