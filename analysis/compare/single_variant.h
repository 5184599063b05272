/* The answer for a database with one variant, where there is nothing to choose. */
#ifndef CONCLAVE_COMPARE_SINGLE_VARIANT_H
#define CONCLAVE_COMPARE_SINGLE_VARIANT_H

#include "analysis/compare/sentences.h"

/* As sentences_write(), for the only contender. The first sentence names its worst problem. */
struct headline single_variant_write(FILE *out, const struct contenders *contenders,
                                     enum defect defect);

#endif
