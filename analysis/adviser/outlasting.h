/* The controls of a candidate whose longer timeout may only outlast the faults; see
 * rule_doubts_timeouts(). If the timeout is near the length of a fault, the candidate must also
 * help without it. Otherwise it fixes "no recovery" only if it also does so when the faults grow by
 * the same factor. */
#ifndef CONCLAVE_ADVISER_OUTLASTING_H
#define CONCLAVE_ADVISER_OUTLASTING_H

#include "analysis/adviser/search.h"

/* Makes the control for the finding, which the caller then runs; *control is NULL if none is
 * needed. False: *failure says why. */
bool outlasting_find_control(struct advice_search *search, struct candidate *candidate,
                             const struct finding *finding, struct candidate **control,
                             struct failure *failure);

/* The control that must agree with the candidate about the finding; or NULL. */
const struct candidate *outlasting_control(const struct advice_search *search,
                                           const struct candidate *candidate,
                                           const struct finding *finding);

#endif
