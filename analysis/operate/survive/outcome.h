/* What the trials of one failure, or of several, have shown. */
#ifndef CONCLAVE_SURVIVE_OUTCOME_H
#define CONCLAVE_SURVIVE_OUTCOME_H

#include "analysis/adviser/testbed/injection.h"
#include "analysis/base/phrase.h"

/* X(NAME, word in JSON, words): from the best to the worst, in the order of the problems. */
#define OUTCOME_KINDS(X)                                                                           \
    X(UNAFFECTED, "unaffected", "unaffected")                                                      \
    X(FAILS_OVER, "fails_over", "recovers")                                                        \
    X(SPLIT_BRAIN, "two_leaders", "split brain")                                                   \
    X(DOWN, "down", "down")

#define OUTCOME_ENUM(name, key, words) OUTCOME_##name,
enum outcome_kind { OUTCOME_KINDS(OUTCOME_ENUM) OUTCOME_KIND_COUNT };
#undef OUTCOME_ENUM
extern const char *const outcome_keys[OUTCOME_KIND_COUNT], *const outcome_words[OUTCOME_KIND_COUNT];

/* All zero: no trials yet. */
struct outcome {
    struct problems problems; /* of all trials; `runs` is their number */
    struct injection_result
        worst; /* by its problems other than lost writes, and then by its outage */
    struct injection_result losing; /* the one that lost the most writes, if any did */
    struct phrase quorum_loss;      /* why too few nodes are left after `worst`; or "" */
    bool lacks_store, lacks_quorum; /* they are the store; some are left, but no quorum */
    unsigned trial;                 /* of the adviser's search, for this case's line; 0: none */
    bool breaks_requirement;        /* in any trial */
};

void outcome_add_trial(struct outcome *outcome, const struct injection_result *result);
void outcome_add(struct outcome *outcome, const struct outcome *more);

enum outcome_kind outcome_kind_of(const struct problems *problems);
/* Of the worst trial. */
enum outcome_kind outcome_kind(const struct outcome *outcome);
/* Whether the cluster does not survive: a problem is worse than lost writes. */
bool outcome_is_fatal(const struct outcome *outcome);
/* Whether a replacement ended before the new member had a vote. */
bool replacement_is_unfinished(const struct injection_result *result);
/* In seconds; INFINITY if a split brain loses writes for as long as the failure lasts. */
double outcome_lost_writes(const struct outcome *outcome);

/* Why, in the usual words of wording.h. */
const char *outcome_reason(const struct outcome *outcome);
/* Whether two outcomes differ only in their values. */
bool outcomes_agree(const struct outcome *a, const struct outcome *b);

#endif
