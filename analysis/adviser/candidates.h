/* The candidates of the search, and the adjustments of which they consist. */
#ifndef CONCLAVE_ADVISER_CANDIDATES_H
#define CONCLAVE_ADVISER_CANDIDATES_H

#include "analysis/adviser/search.h"

/* Lists the switches and the layouts in search->adjustments. False: *failure says why. */
bool adjustments_list(struct advice_search *search, struct failure *failure);

/* Adds an adjustment for each round value of each range. Afterwards, the list of adjustments stays
 * as it is. */
void adjustments_add_values(struct advice_search *search, struct reach reach);

/* The candidate with one more adjustment. That replaces an adjustment of the same range, or for the
 * same keys. In every candidate, a fix with a recipe is computed from the other adjustments, and is
 * left out if it does not apply to them. */
struct candidate *candidate_with(struct advice_search *search, const struct candidate *candidate,
                                 const struct adjustment *adjustment);

/* The candidate with only those adjustments whose bit is set in `kept`. */
struct candidate *candidate_keeping(struct advice_search *search, const struct candidate *candidate,
                                    unsigned kept);

/* The candidate with a change that is no advice, as of a control. */
struct candidate *candidate_altered(struct advice_search *search, const struct candidate *candidate,
                                    const struct fix_changes *changes);

/* The candidate with this size of the main timeout. */
struct candidate *candidate_with_timeout(struct advice_search *search,
                                         const struct candidate *candidate, double size);

/* The candidate with the main timeout's round value nearest to `factor` times its own; NULL if
 * there is none. */
struct candidate *candidate_scaled(struct advice_search *search, const struct candidate *candidate,
                                   double factor);

/* The same for the next shorter round value. */
struct candidate *candidate_next_shorter(struct advice_search *search,
                                         const struct candidate *candidate);

/* Aim: a yardstick for what is normal. It has the defaults, but the user's timeout, protections and
 * layout. */
struct candidate *candidate_of_reference(struct advice_search *search);

/* Whether the candidate raises a timeout. */
bool candidate_waits_longer(const struct candidate *candidate);

/* Whether an adjustment with a recipe applies to the candidate, with other changes than to the
 * present one. */
bool candidate_changes_fix(struct advice_search *search, const struct candidate *candidate,
                           const struct adjustment *adjustment);

bool candidate_has_adjustment(const struct candidate *candidate,
                              const struct adjustment *adjustment);

#endif
