/* Resolves the names of --variant. A legend leaves out the settings that are on an axis, so its
 * names are only parts of the variants' names: `raft` for `algorithm=raft, cluster.nodes=3`. */
#ifndef CONCLAVE_PLOT_CHOICE_H
#define CONCLAVE_PLOT_CHOICE_H

#include "analysis/compare/groups.h"

/* Replaces each name that no variant has by the names of all variants that have its parts. Other
 * names stay, also unknown ones. The list ends with NULL, and can be NULL itself; the new one
 * lives in the arena. False: *failure says why. */
bool choice_expand(struct database *database, const char *const **names, struct arena *arena,
                   struct failure *failure);

#endif
