/* Runs the old and the new version of a scenario with the same seeds, into temporary databases. */
#ifndef CONCLAVE_SEARCH_AGAINST_PAIR_H
#define CONCLAVE_SEARCH_AGAINST_PAIR_H

#include "analysis/compare/regression/against.h"
#include "analysis/search/sweep/sweep.h"

/* `conclave compare NEW.yaml --against OLD.yaml`. `sweep` is that of the new file; the old one gets
 * no --set. `request` has `files` instead of `paths`. The status is that of compare_against(). */
enum exit_status against_file(const struct sweep_request *sweep,
                              const struct regression_request *request,
                              const struct against_outputs *to);

/* ---- Its steps, for a suite ------------------------------------------------------------------ */

struct pair_side {
    struct sweep_request request;
    struct loaded loaded;
    struct plan plan;
    struct sweep sweep;
    bool has_plan, has_sweep;
};

/* An old variant, which runs under the name of its new version. NULL names the base. */
struct pair_variant {
    const char *names[SIDE_COUNT];
    struct text_list set; /* for the old one, as with --set */
};

/* It must not move while it is open. */
struct pair {
    struct regression_request request;
    struct regression regression; /* after pair_run() with both sides: of all their runs */
    struct pair_side sides[SIDE_COUNT];
    struct pair_variant *old_variants; /* none: as the request of that side says */
    size_t old_variant_count;
    uint64_t own_runs; /* the test's `runs`, for rare failures; 0: as with --runs auto */
    bool tests_base;   /* beside its variants, as `run` does */
    unsigned warnings; /* about the new file, with --strict */
    struct arena arena;
};

/* The real path of a new folder, for leftovers_remove_folder(); or NULL with *failure. From now on,
 * a signal does not end the program at once. */
const char *pair_make_folder(struct arena *arena, struct failure *failure);

/* The databases go into the empty folder. */
void pair_open(struct pair *p, const struct sweep_request *sweep,
               const struct regression_request *request, const char *folder);
/* The errors of these two functions go to standard error. The runs need both sides. */
enum exit_status pair_load(struct pair *p, enum regression_side side);
enum exit_status pair_run(struct pair *p);
/* Prints the warnings of the new side. pair_run() does that itself. */
void pair_warn(struct pair *p);
void pair_close(struct pair *p);

#endif
