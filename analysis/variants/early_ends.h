/* A run that ended early has no values: its availability would be that of its first seconds. */
#ifndef CONCLAVE_VARIANTS_EARLY_ENDS_H
#define CONCLAVE_VARIANTS_EARLY_ENDS_H

#include "analysis/variants/groups.h"

struct early_ends {
    /* The same groups, in which groups_of() finds only the other runs. Do not free them. */
    struct run_groups complete;
    const char *words; /* when the runs ended, and why; NULL if none ended early */
};

/* The result lives in the arena, and borrows from the groups. False with *failure. */
bool early_ends_read(struct database *database, const struct run_groups *groups,
                     struct arena *arena, struct early_ends *ends, struct failure *failure);

#endif
