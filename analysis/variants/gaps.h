/* What the runs of several variants did not test, in words. */
#ifndef CONCLAVE_VARIANTS_GAPS_H
#define CONCLAVE_VARIANTS_GAPS_H

#include "analysis/problems/problems.h"
#include "analysis/problems/untested.h"
#include "analysis/variants/groups.h"

/* What an answer says first. It tells of open outages and of missing leaders in its own words. */
#define GAPS_FIRST (UNTESTED_MISSES | UNTESTED_ENDED_EARLY | UNTESTED_CONFIGURATION | UNTESTED_TAIL)

struct gap {
    const char *variant;
    struct untested untested;
};

/* Sentences without line breaks, or "". What all variants share stands once. `topics` is as for
 * untested_words(). */
const char *gaps_words(struct arena *arena, const struct gap *gaps, size_t count, unsigned topics);

/* Runs before 0.13.0 have no tail, so they keep the rule of their version. It excuses open outages
 * that are shorter than a finished one, would not have lasted twice as long, and have a quorum.
 * Runs before 0.10.0 do not know their quorum, which only `--runs auto` forgives. */
void gaps_excuse_earlier(struct untested *untested, const struct problems *problems,
                         bool is_sequential);

/* gaps_words() for the groups of a database. False with *failure. */
bool gaps_read(struct database *database, const struct run_groups *groups, struct arena *arena,
               const char **words, struct failure *failure);

#endif
