/* Compares some candidates with few runs. Only the one that leads goes on to its next stage, so a
 * bad candidate costs little. strategies.c decides which candidates take part. */
#ifndef CONCLAVE_ADVISER_CONTEST_H
#define CONCLAVE_ADVISER_CONTEST_H

#include "analysis/adviser/strategies.h"

#define STAGES_MAX (4 * TRIALS_MAX)

struct stage {
    unsigned trial;
    enum depth depth;
};

struct entry {
    struct candidate *candidate;
    struct candidate_score score;
    unsigned stage; /* the next one */
};

struct contest {
    struct advice_search *search;
    struct aim aim;
    struct allowance allowance;
    struct stage stages[STAGES_MAX];
    unsigned stage_count;
    unsigned screen_count; /* the stages that screen a candidate in the trials with the problems */
    unsigned sample_count; /* those by which candidates are compared; the rest verify the winner */
    struct entry *entries; /* owned */
    size_t entry_count;
    struct failure *failure;
};

static inline bool adjustment_is_layout(const struct adjustment *adjustment)
{
    return adjustment->is_heavy && !adjustment->is_switch;
}

/* stages.c: lists the stages for the contest's aim. Call it again after the aim has changed. */
void contest_list_stages(struct contest *contest);

/* Drops all entries. The champion stays the best candidate unless another one beats it. */
void contest_begin(struct contest *contest, struct candidate *champion);
/* Adds a candidate, unless it already takes part. */
void contest_add(struct contest *contest, struct candidate *candidate);

/* These two return false if *contest->failure says why. */

/* *best is the champion, and then the best candidate that has passed the stages of the sample. */
bool contest_find_best(struct contest *contest, struct candidate **best);
/* Runs the remaining stages of that candidate, which have fresh seeds. */
bool contest_verify(struct contest *contest, struct candidate *candidate);

#endif
