/* What a user gives to `review`: a scenario, or whatever `import` takes. */
#ifndef CONCLAVE_REVIEW_INPUT_H
#define CONCLAVE_REVIEW_INPUT_H

#include "analysis/operate/import/import.h"
#include "analysis/runner/plan.h"

/* In commands, this name stands for a scenario that is in no file. */
#define REVIEW_SCENARIO_FILE "cluster.yaml"

struct review_input {
    struct loaded loaded;
    struct plan plan;
    bool is_imported;
    struct import_result imported;
    const char *path; /* of the scenario, for commands */
    bool has_file;    /* else the user must save the scenario as `path` first */
    /* About the settings. The notes of `import` say some of the counted ones instead, at the lines
     * of the user's files. */
    struct diagnostics warnings;
    unsigned warning_count;
    /* The scenario's `observed.mistakes`; and the same with the files' names as given. */
    struct misconfigurations carried, misconfigurations;
    char *folder; /* a temporary one, with copies of recordings; owned; or NULL */
};

/* `plan` has --set for both kinds of input, so `import` has none. *input is zero at first. Errors
 * go to standard error. Call review_input_close() in any case. */
enum exit_status review_input_read(struct review_input *input, const struct import_request *import,
                                   const struct plan_request *plan, struct arena *arena);
/* Whether some of the warnings are printed as notes of `import`, at the lines of the files. */
bool review_input_notes_warn(const struct review_input *input);
void review_input_close(struct review_input *input);

#endif
