/* Reads whether the leaders that acted at the same time in a stored run could both write. */
#ifndef CONCLAVE_STORE_STORED_OVERLAP_H
#define CONCLAVE_STORE_STORED_OVERLAP_H

#include "analysis/store/query.h"

/* A database has only the sums of a run, so it cannot tell which overlap had split brain. */
enum overlap_writers {
    WRITERS_UNKNOWN,
    WRITERS_ONE, /* old leaders only believed that they led */
    WRITERS_SOMETIMES_TWO,
    WRITERS_TWO
};

struct stored_overlap {
    enum overlap_writers writers;
    double writing;   /* time with split brain, in s */
    bool has_periods; /* conclave_split_brain has all split brain of the run: since 0.8.0 */
};

/* False: *failure says why. */
[[nodiscard]] bool stored_overlap_read(struct database *database, int64_t run,
                                       struct stored_overlap *overlap, struct failure *failure);

/* Whether this version of the program took a cut-off leader for a writer unless the scenario named
 * a guard. */
[[nodiscard]] bool version_overstates_writers(const char *version);

#endif
