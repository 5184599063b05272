/* The won elections of each variant, by their cause. */
#ifndef CONCLAVE_COMPARE_LAYOUT_ELECTION_CAUSES_H
#define CONCLAVE_COMPARE_LAYOUT_ELECTION_CAUSES_H

#include "analysis/compare/layout/noted_grid.h"
#include "analysis/store/read/metrics.h"

struct election_sums { /* of the won elections with one cause, in all runs of a variant */
    uint64_t count;
    double seconds, messages;
};

struct variant_elections {
    const char *name;
    uint64_t runs;
    struct election_sums elections[WON_CAUSE_COUNT];
};

struct election_causes {
    struct arena *arena;
    const struct wording *wording;
    const char *heading; /* of the column of names */
    struct variant_elections *rows;
    uint32_t count;
};

/* Makes a row for each group. The result lives in the arena, and borrows from the groups. False
 * with *failure. */
bool election_causes_read(struct database *database, const struct run_groups *groups,
                          struct arena *arena, struct election_causes *causes,
                          struct failure *failure);
/* Whether a mean over the elections of a variant would mix takeovers or transfers with others. */
bool election_causes_mix(const struct election_causes *causes);
struct noted_grid election_causes_table(const struct election_causes *causes, enum grid_form form);

#endif
