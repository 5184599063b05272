/* Finds the bytes of a line that a pattern accounts for. */
#ifndef CONCLAVE_PATTERNS_MATCHED_H
#define CONCLAVE_PATTERNS_MATCHED_H

#include "analysis/patterns/patterns.h"

/* If the pattern matches, sets is_matched[i] for each byte of its fixed text and its placeholders.
 * What a wildcard such as `.*` or `\S+` skips can be anything, so it does not count, unless it is
 * a single character or only punctuation. This compiles the pattern again, and is slow. */
void patterns_mark_matched(struct patterns *p, unsigned number, struct span line, bool *is_matched);

#endif
