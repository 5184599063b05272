/* Puts the standings of curves into words. */
#ifndef CONCLAVE_COMPARE_CURVE_SENTENCES_H
#define CONCLAVE_COMPARE_CURVE_SENTENCES_H

#include "analysis/compare/verdict.h"

/* Sets the verdict's texts, for its `curves`. They live in the
 * arena, and are incomplete if it fails. */
void curve_sentences_write(const struct contenders *contenders,
                           const struct curve_standings *standings, struct arena *arena,
                           struct verdict *verdict);

#endif
