/* What `plot` is given: a database, or a scenario that it runs first. */
#ifndef CONCLAVE_PLOT_INPUT_H
#define CONCLAVE_PLOT_INPUT_H

#include "analysis/runner/load.h"
#include "scenarios/language/text/arena.h"

struct plot_input {
    const char *db;
    const char *folder; /* the temporary one that holds the runs of a scenario; else NULL */
    struct arena arena;
};

/* Whether the path names anything but a database. The content of a file decides, not its name. */
bool plot_input_is_scenario(const char *path);
/* Runs one seed of each variant, or else of the scenario itself, into a temporary database. Errors
 * go to standard error. Call plot_input_free() in any case. */
enum exit_status plot_input_run(struct plot_input *input, struct load_request request,
                                struct text_list variants);
void plot_input_free(struct plot_input *input);

/* The name of the kind that shows a single run best: that with the seed, or else the only one of
 * the database. With a seed and several variants, it is `lanes`. NULL: there is no such run. */
const char *plot_kind_over_time(const char *db, const uint64_t *seed);

#endif
