/* What the runs of several variants did not test, in words. */
#ifndef CONCLAVE_COMPARE_GAPS_H
#define CONCLAVE_COMPARE_GAPS_H

#include "analysis/compare/variants/groups.h"
#include "analysis/problems/problems.h"
#include "analysis/problems/untested.h"

/* What an answer says first. It tells of open outages and of missing leaders in its own words. */
#define GAPS_FIRST (UNTESTED_MISSES | UNTESTED_ENDED_EARLY | UNTESTED_CONFIGURATION)

struct gap {
    const char *variant;
    struct untested untested;
};

/* Sentences without line breaks, or "". What all variants share stands once. `topics` is as for
 * untested_words(). */
const char *gaps_words(struct arena *arena, const struct gap *gaps, size_t count, unsigned topics);

/* Among several runs, some end during an ordinary outage: one that is shorter than a finished one,
 * and would not have lasted twice as long, while enough connected nodes are up to elect a leader.
 * Returns whether all open outages are such.
 * Runs before 0.10.0 do not know their quorum, which only `--runs auto` forgives. */
bool gaps_end_as_usual(const struct untested *untested, const struct problems *problems,
                       bool is_sequential);
/* If there is no other gap, such runs remain notes, but fail no --strict. */
void gaps_excuse_open(struct untested *untested, const struct problems *problems);
/* The same for the many runs of `--runs auto`, of which a few can have a fault without a target. */
void gaps_excuse(struct untested *untested, const struct problems *problems);

/* gaps_words() for the groups of a database. False with *failure. */
bool gaps_read(struct database *database, const struct run_groups *groups, struct arena *arena,
               const char **words, struct failure *failure);

#endif
