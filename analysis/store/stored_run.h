/* One stored run: enough to repeat the run, and to check that it is the same. */
#ifndef CONCLAVE_STORE_STORED_RUN_H
#define CONCLAVE_STORE_STORED_RUN_H

#include <stdint.h>

#include "analysis/base/failure.h"
#include "analysis/store/query.h"
#include "scenarios/language/language.h"
#include "scenarios/language/text/arena.h"
#include "sim/scenario.h"

struct stored_run {
    struct arena arena; /* holds the texts and the overrides */
    const char *scenario_text, *title, *algorithm, *variant, *version, *trace_hash, *outcome;
    const char *build, *inputs; /* as in the table `origin` */
    struct wording wording;
    uint64_t seed;
    int64_t events, messages;
    struct override *overrides; /* of --set, --vary and the variant */
    unsigned override_count;
};

/* False: *failure says why. A missing run is a user error. */
[[nodiscard]] bool stored_run_read(struct database *d, int64_t id, struct stored_run *run,
                                   struct failure *failure);
void stored_run_free(struct stored_run *run);

#endif
