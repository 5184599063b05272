/* Whether the stored runs of a variant are unsafe only by recurring stalls or packet loss; see
 * analysis/rate/split_brain.h. */
#ifndef CONCLAVE_VARIANTS_EVERYDAY_SPLIT_BRAIN_H
#define CONCLAVE_VARIANTS_EVERYDAY_SPLIT_BRAIN_H

#include "analysis/store/query.h"
#include "analysis/variants/evidence.h"

/* Repeats the unsafe runs without these causes. *is_everyday is also true if no run is unsafe, but
 * only for a cluster with `splits_everyday`. False with *failure. */
[[nodiscard]] bool contender_splits_only_everyday(struct database *database,
                                                  const struct contender *c, bool *is_everyday,
                                                  struct failure *failure);

#endif
