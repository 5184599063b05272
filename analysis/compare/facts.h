/* The part of a verdict that no question changes: what the runs of each variant showed. */
#ifndef CONCLAVE_COMPARE_FACTS_H
#define CONCLAVE_COMPARE_FACTS_H

#include "analysis/compare/verdict.h"

/* Fills the verdict's arrays, and the flags that follow from them. Needs its `checks`. `judgement`
 * is that of all contenders. */
void facts_gather(struct arena *arena, const struct contenders *all,
                  const struct judgement *judgement, struct verdict *verdict);

#endif
