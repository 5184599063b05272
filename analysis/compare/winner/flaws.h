/* Says what speaks against a variant. sentences.c builds its answers from these parts. */
#ifndef CONCLAVE_COMPARE_FLAWS_H
#define CONCLAVE_COMPARE_FLAWS_H

#include "analysis/compare/winner/judgement.h"
#include "analysis/variants/contenders.h"

#define VOID_INVARIANTS                                                                            \
    "The algorithm assumes durable storage, so no violation counts after a disk is wiped."
#define TRY_MORE_RUNS "The result is not statistically significant: try `sweep --runs auto`."

/* "0.23", "4.6", "120": two digits are enough. */
struct phrase flaws_number(double value);
/* "in 3 of 10 runs" */
struct phrase flaws_in_runs(size_t some, size_t all);

/* Whether a run stayed down, and not only in a storm that did not end. */
bool flaws_stay_down(const struct problems *problems);
/* Whether a fault missed and nothing else happened, so that a value of 0 would mislead. */
bool flaws_lack_failover(const struct contender *c);

/* What a variant can fail, each with a bit in a set. The problems have their own numbers. */
enum { FLAW_DEFECT = PROBLEM_COUNT, FLAW_EXPECTATION, FLAW_STALE_WRITES, FLAW_DOUBLE_GRANTS };
#define FLAW(number) (1u << (number))

/* The flaws of a variant with this defect. Outages and leader changes are none. */
unsigned flaws_of(const struct contender *c, enum defect defect);
/* The flaws that a step of the judgement looks at. */
unsigned flaws_at(enum judgement_step step);

/* What follows "3 variants" if they have this defect; NULL unless the defect gives FLAW_DEFECT. */
const char *flaws_shared_defect(enum defect defect);

/* This function and the next write what follows the name of the variant `c`, which is one of
 * `all`. `flaws` is not empty, and a part of flaws_of(). */
void flaws_write(FILE *out, const struct contenders *all, const struct contender *c,
                 enum defect defect, unsigned flaws);
/* "has 2 s of downtime and 1 leader change per run"; `briefly`: "has 2 s and 1 change". */
void flaws_write_losses(FILE *out, const struct contenders *all, const struct contender *c,
                        bool briefly);
/* "; bully had split brain": the violation or split brain of two variants, if they had one. It
 * belongs beside their values, because an unsafe variant can have the better ones. */
void flaws_write_unsafety(FILE *out, const struct contender *a, const char *name_a,
                          const struct contender *b, const char *name_b);
/* "; 2 of them had split brain", of the variants that no step has eliminated; or nothing. */
void flaws_write_split_brain_of_top(FILE *out, const struct contenders *all,
                                    const struct judgement *judgement);

#endif
