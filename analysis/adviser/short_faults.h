/* The runs that show whether a problem needs the faults that a longer timeout may outlast. */
#ifndef CONCLAVE_ADVISER_SHORT_FAULTS_H
#define CONCLAVE_ADVISER_SHORT_FAULTS_H

#include "analysis/adviser/search.h"

/* Gives the candidate CONTROL_SHORT_FAULTS and CONTROL_LONG_FAULTS, unless all faults are short.
 * They run with the seeds of the present settings, and candidates with the same short faults share
 * them. False: *failure says why. */
bool short_faults_fill(struct advice_search *search, struct candidate *candidate, unsigned trial,
                       struct failure *failure);

#endif
