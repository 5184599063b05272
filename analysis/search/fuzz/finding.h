/* Turns a failed run into a regression test: shrinks it, and writes the scenario. */
#ifndef CONCLAVE_SEARCH_FUZZ_FINDING_H
#define CONCLAVE_SEARCH_FUZZ_FINDING_H

#include "analysis/search/fuzz/regression.h"

/* All texts are in the caller's arena. */
struct finding {
    struct suspect suspect; /* the caller sets it */
    const char *file;
    const char *check;              /* the invariant, or the expectation */
    const char *problem;            /* one line */
    const char *hint;               /* what the check means, in whole sentences; or "" */
    const char *cause;              /* indented lines: what led to the problem; or "" */
    const char *text;               /* the scenario in the file */
    const char *leaders;            /* of its run, in the order of time */
    const char *command;            /* that runs the file */
    const char *why;                /* that explains the run */
    const char *regression_command; /* that runs a range of seeds; or NULL */
    struct regression regression;
    uint32_t nodes, faults, faults_before;
    uint64_t seed;
    bool may_replace;       /* the target's file; the caller sets this if the user has named it */
    bool is_name_taken;     /* by another process; the caller can try again with another name */
    struct failure unsaved; /* set if the file does not have `text`; the caller clears it */
};

/* Writes the suspect's scenario to the target's file at once, and again when it is shrunk. Ctrl-C
 * keeps the smallest one so far. A file that cannot be written only sets `unsaved`. False: *failure
 * or `is_name_taken` says why. */
bool finding_make(struct finding *f, struct arena *arena, const struct search *s,
                  struct failure *failure);

/* Writes a drawn scenario to its file. For an assertion that is not caught, and ends the program.
 */
void finding_save(const struct scenario *scenario);
/* The same, but it prints the scenario if another search has taken the file's name. */
void finding_save_new(const struct scenario *scenario);

#endif
