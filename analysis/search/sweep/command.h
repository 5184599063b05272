/* `conclave sweep`: runs many seeds of many variants, and stores the runs in one database. */
#ifndef CONCLAVE_SEARCH_SWEEP_COMMAND_H
#define CONCLAVE_SEARCH_SWEEP_COMMAND_H

#include "analysis/runner/pool.h"
#include "analysis/store/old_runs.h"
#include "analysis/variants/view.h"

struct sweep_request {
    struct plan_request plan;
    struct text_list files; /* the scenarios; they stand for `plan.load.path` */
    struct sweep_files selection; /* sweep_run() derives it from the files and --variant */
    struct pool_options pool;
    const char *db;           /* NULL: named after the scenario */
    const char *junit;        /* a file, or NULL */
    const char *until;        /* METRIC ± SHARE; NULL: run all seeds */
    struct text_list metrics; /* for the table; none: the usual ones */
    struct view view;         /* of the table */
    bool resume, replace, fail_fast, causes, json, quiet;
    bool is_sequential;     /* --runs auto; the plan has the most seeds that it may need */
    bool leaves_seeds_open; /* so the scenario's `runs` counts */
    const char *warnings;   /* sweep_run() sets it; see struct series */
};

/* Prints the result. EXIT_FAILED: the runs did not pass, or a signal interrupted them. */
enum exit_status sweep_run(const struct sweep_request *request);

#endif
