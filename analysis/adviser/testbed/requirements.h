/* The expressions of --require. */
#ifndef CONCLAVE_ADVISER_TESTBED_REQUIREMENTS_H
#define CONCLAVE_ADVISER_TESTBED_REQUIREMENTS_H

#include "analysis/adviser/goals.h"
#include "analysis/record/run_record.h"
#include "analysis/runner/load.h"
#include "scenarios/language/text/arena.h"

struct requirements {
    const struct expression **list;
    unsigned count;
    const char *const *texts; /* borrowed */
};

/* *required is zero at first. Errors go to standard error. Call requirements_close() in any case,
 * before the arena ends. */
enum exit_status requirements_read(struct requirements *required, const struct text_list *texts,
                                   struct arena *arena);
void requirements_close(const struct requirements *required);
/* The result borrows from *required. */
struct goal_options requirements_as_goals(const struct requirements *required);
/* An undecided expression is not met. */
bool requirements_are_met(const struct requirements *required, const struct run_record *record);

#endif
