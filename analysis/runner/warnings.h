/* Warnings about settings that cannot work, for the commands that run a scenario. The rules are in
 * scenarios/language/warnings/warnings.h. */
#ifndef CONCLAVE_RUNNER_WARNINGS_H
#define CONCLAVE_RUNNER_WARNINGS_H

#include "analysis/runner/load.h"

#define STRICT_REASON "--strict: the file has a warning"

/* What warnings_report() has found. The misconfigurations of the real cluster are among the
 * warnings. The caller clears both lists. */
struct found_warnings {
    struct diagnostics warnings, notes;
};

struct warnings_options {
    bool quiet;          /* print nothing */
    bool tries;          /* short runs show whether the simulation agrees with a system's makers */
    bool is_single_run;  /* so there are no notes about metrics over several seeds */
    struct found_warnings *found; /* gets the advice, even if `quiet`; or NULL */
    bool is_brief;                /* each warning takes one line */
    bool omits_notes;
    bool is_test;          /* it runs in a suite, so it needs a goal */
    struct text_list vary; /* the arguments of --vary that have made the scenarios */
    FILE *copy;            /* also gets the warnings if they fail --strict; or NULL */
};

/* Names the misconfigurations of the real cluster (`observed.mistakes`), because no simulated run
 * has them. Prints nothing for a scenario without such misconfigurations. */
void warnings_print_misconfigurations(FILE *out, const struct scenario *scenario);

/* Prints the first scenario's misconfigurations and all warnings to standard error, each one once.
 * A setting that another variant of the document or another seed uses gives no warning. Returns the
 * number of misconfigurations and warnings that fail --strict, and counts them in the request. With
 * --strict, `quiet` does not hide them. `count` is at least 1. */
unsigned warnings_report(const struct load_request *request, const struct loaded *loaded,
                         struct scenario *const *scenarios, unsigned count,
                         struct warnings_options options);

/* With --strict, calls warnings_report(). Returns whether that has found and printed a warning. */
bool warnings_report_if_strict(const struct load_request *request, const struct loaded *loaded,
                               struct scenario *const *scenarios, unsigned count);

/* For commands that answer a question with runs of their own: prints the warnings that concern the
 * answer to standard error, each one once. These are the warnings about the cluster, and about the
 * scenario's own faults if the answer uses them. */
void warnings_report_on_answer(struct scenario *const *scenarios, unsigned count, bool uses_faults);
/* Whether other seeds can have other errors and warnings. Shuffled priorities and a random graph,
 * which scenario_draws() includes, cause none. */
bool warnings_vary_by_seed(const struct scenario *scenario);

#endif
