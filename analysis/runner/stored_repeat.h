/* Repeats a stored run for a command that shows it. By the rule of stored_text.h, the command stops
 * if it gets another run. Messages go to standard error. */
#ifndef CONCLAVE_RUNNER_STORED_REPEAT_H
#define CONCLAVE_RUNNER_STORED_REPEAT_H

#include "analysis/base/json.h"
#include "analysis/record/run_record.h"
#include "analysis/runner/load_stored.h"

#define STORED_REPEAT_USE_VERSION "  To repeat the stored run, use Conclave %s.\n"

/* Loads the run as load_stored_asked() does, and simulates it into *record. EXIT_FAILED: the stored
 * text does not count. In any case, free *record first, and then *stored. */
enum exit_status stored_repeat(const struct load_request *request, struct loaded_run *stored,
                               struct run_record *record);

/* For a caller that simulates by itself. Before that: whether the stored text of another build
 * counts, as it is or with the changes of --set. */
enum exit_status stored_repeat_admit(const struct load_request *request);
/* After that: whether `record` is the stored run. A run that `is_changed` is not compared. */
enum exit_status stored_repeat_confirm(struct loaded_run *stored, const struct run_record *record);

struct stored_repeat {
    const struct observer *observer;  /* or NULL */
    const struct scenario **scenario; /* gets the scenario before the observer starts; or NULL */
    bool quiet;                       /* the details name only differences that count */
};

/* As stored_repeat(), but a difference is no error: the caller reads stored->comparison. */
enum exit_status stored_repeat_try(const char *path, int64_t id, struct stored_repeat how,
                                   struct loaded_run *stored, struct run_record *record);

/* Writes the key "stored_run", if the scenario stems from one that was compared. */
void stored_repeat_put_json(struct json *j, const struct scenario *scenario);

#endif
