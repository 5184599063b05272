/* The settings that the user has changed, which are the first suspects for any problem. */
#ifndef CONCLAVE_SETTINGS_SUSPECTS_H
#define CONCLAVE_SETTINGS_SUSPECTS_H

#include "analysis/settings/fixes.h"

/* Adds the fixes that undo them: each setting back to its default, lower values of a count that
 * protects, equal settings on all members, and the algorithm's own guard for the writes. The list's
 * arena owns everything. */
void suspects_list(struct fix_list *list, const struct scenario *scenario);
/* Whether the workload's guard is weaker than the algorithm's own. */
bool suspects_have_guard(const struct scenario *scenario);

#endif
