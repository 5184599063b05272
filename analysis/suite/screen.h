/* The screen of one run: a heading, events, metrics, checks and the result. */
#ifndef CONCLAVE_SUITE_SCREEN_H
#define CONCLAVE_SUITE_SCREEN_H

#include "analysis/runner/load.h"
#include "analysis/runner/summary/endings.h"
#include "analysis/suite/verdict.h"

struct run_screen {
    const struct run_record *record;
    const struct endings *endings;
    const struct problem_table *table;
    const struct run_verdict *verdict;
    struct text_list metrics; /* known names, beside the usual ones */
    enum exit_status status;
};

void screen_print(FILE *out, struct arena *arena, const struct run_screen *screen);
/* The heading of many runs: "quickstart: raft, 5 nodes, 35 s, seeds 1..20". */
const char *screen_heading(struct arena *arena, const struct scenario *scenario,
                           uint64_t first_seed, uint64_t last_seed);

#endif
