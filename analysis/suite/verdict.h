/* The checks, the result and the next command on the screen of `run`, for one seed or many. */
#ifndef CONCLAVE_SUITE_VERDICT_H
#define CONCLAVE_SUITE_VERDICT_H

#include "analysis/base/status.h"
#include "analysis/suite/sums.h"

struct verdict_input {
    const struct run_sums *sums;     /* after series_judge() */
    const char *notes;               /* as in struct caveats */
    bool is_brief;                   /* for a folder and --quiet: nothing about what went well */
    const struct run_record *record; /* of the only run; NULL in a suite, which has the rest */
    const char *incidents, *command; /* of the first run that fails for more than its goals */
};

struct run_verdict {
    struct check_list list; /* the caller can add to it */
    size_t passed, skipped; /* goals */
    uint32_t failed_step;   /* from 1; or 0 */
    bool is_brief, has_goals, is_undecided;
    bool has_incidents;   /* such as a missed fault */
    bool has_variant_news; /* which --quiet prints, too */
    const char *down;     /* see problem_down_words() */
    bool has_ended_early; /* a program that failed can then change the exit status */
    uint64_t bounding_runs;
};

/* The verdict lives in the arena, and outlives the scenario. */
struct run_verdict run_verdict_of(struct arena *arena, const struct verdict_input *input);
/* Prints the line "Result: …". The command ends with this status. */
void run_verdict_print_result(FILE *out, const struct run_verdict *verdict,
                              enum exit_status status);
/* The section of --all with the whole evidence for each objective; or nothing. */
void run_verdict_print_objectives(FILE *out, struct arena *arena,
                                  const struct objective_verdicts *objectives);

#endif
