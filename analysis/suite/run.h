/* `conclave run`: simulates one run, prints a summary, and stores the run if asked to. */
#ifndef CONCLAVE_SUITE_RUN_H
#define CONCLAVE_SUITE_RUN_H

#include "analysis/runner/load.h"

struct run_request {
    struct load_request load;
    uint64_t events_max, memory_max;
    unsigned jobs;                  /* threads for the seeds of a suite */
    const char *db, *junit, *trace; /* files to write, or NULL */
    struct text_list metrics;       /* known names, which the screen also shows */
    bool json, quiet, all;
    uint64_t seed_count;    /* of the command line, from `load.seed` on; at least 1 */
    bool is_sequential;     /* --runs auto, for a suite */
    bool leaves_seeds_open; /* so the scenario's `runs` counts */
    bool selects_seed;      /* --seed, or a stored run; see struct check_rules */
};

/* A scenario with `runs` becomes a suite of its own, unless it is traced.
 * EXIT_FAILED: see run_record_failed(). */
enum exit_status run_scenario(const struct run_request *request);
/* After runs of a scenario were stored: says so if the database also has runs of another text
 * with the same title and variant, or runs of one scenario with different inputs. */
void run_note_mixed_runs(const char *db);

#endif
