/* Finds the line that a misspelled pattern was meant for. */
#ifndef CONCLAVE_PROGRAM_RESEMBLANCE_H
#define CONCLAVE_PROGRAM_RESEMBLANCE_H

#include "analysis/patterns/patterns.h"

/* Whether the line has the literal words of the pattern in their order, and at least one of them in
 * another spelling or inflection: `stepped down` resembles "Stepping down". Case does not count.
 * One alternative of `a|b` is enough. A pattern with a group resembles nothing. */
bool pattern_resembles(const char *pattern, struct span line);

#endif
