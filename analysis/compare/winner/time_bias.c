#include "analysis/compare/winner/time_bias.h"

#include <stdlib.h>

#include "analysis/base/memory.h"

/* Timeouts decide the lost time, the messages and most other metrics. */
static bool is_out_by_time(const struct standing *s)
{
    if (s->out_at == STEP_WORKS)
        return s->defect == DEFECT_LATE || s->defect == DEFECT_TIMEOUT_TOO_LONG;
    return s->out_at == STEP_PREFERRED || s->out_at >= STEP_LOST_TIME;
}

/* If only the upper end of a range of timeouts is known, the lower one can be half of it. */
static bool waits_less(const struct traits *a, const struct traits *b)
{
    const double other = b->knows_least_timeout ? b->least_timeout : b->least_timeout / 2;
    return a->least_timeout > 0 && is_noticeably_less(a->least_timeout, other);
}

/* For a fair comparison with another algorithm, one of its variants must wait no longer. */
static bool waits_less_than_all(const struct judgement_request *r, const struct traits *own,
                                uint64_t model)
{
    for (size_t i = 0; i < r->count; i++)
        if (r->contenders[i].traits.model == model && !waits_less(own, &r->contenders[i].traits))
            return false;
    return true;
}

/* A shorter timeout saves time, but it cannot explain far fewer leader changes. In a study of one
 * election, nobody waits for a silent leader. */
static bool may_win_by_timeout(const struct judgement_request *r, const struct contender *best,
                               const struct contender *other)
{
    if (other->traits.suits_election && contender_mean(other, SCORE_LONGEST) == 0)
        return false;
    if (2 * contender_mean(best, SCORE_CHANGES) < contender_mean(other, SCORE_CHANGES))
        return false;
    if (best->traits.model == other->traits.model)
        return waits_less(&best->traits, &other->traits);
    return waits_less_than_all(r, &best->traits, other->traits.model);
}

static enum time_bias bias_against(const struct judgement_request *r, const struct judgement *j,
                                   size_t rival)
{
    const struct contender *best = &r->contenders[j->best], *other = &r->contenders[rival];
    const bool lost_by_time = is_out_by_time(&j->standings[rival]);
    if (lost_by_time && traits_miss_equal_timeouts(&best->traits, &other->traits))
        return TIME_BIAS_IGNORED_TIMEOUT;
    if (best->traits.broken_bound != NULL)
        return TIME_BIAS_OWN_BOUND;
    if (other->traits.broken_bound != NULL && other->traits.model != best->traits.model)
        return TIME_BIAS_RIVAL_BOUND;
    if (is_only_faster(best, other) || (lost_by_time && may_win_by_timeout(r, best, other)))
        return TIME_BIAS_SHORTER_TIMEOUT;
    return TIME_BIAS_NONE;
}

/* Whether the bias alone may separate two algorithms. A user who prefers a metric gets its winner,
 * unless the scenario asked for equal timeouts in vain. */
static bool voids_choice(const struct judgement_request *r, const struct judgement *j, size_t rival,
                         enum time_bias bias)
{
    const bool models_differ
        = r->contenders[rival].traits.model != r->contenders[j->best].traits.model;
    const bool is_accepted = r->prefers && bias != TIME_BIAS_IGNORED_TIMEOUT;
    return models_differ && is_out_by_time(&j->standings[rival]) && !is_accepted;
}

void time_bias_find(const struct judgement_request *r, struct judgement *j)
{
    if (j->decision != DECISION_WINNER && j->decision != DECISION_PRICE)
        return;
    size_t *ranked = memory_array(r->count, sizeof *ranked);
    for (size_t i = 0; i < r->count; i++)
        ranked[j->standings[i].rank] = i;
    for (size_t rank = 1; rank < r->count && j->decision != DECISION_UNEQUAL; rank++) {
        const size_t rival = ranked[rank];
        const enum time_bias bias = bias_against(r, j, rival);
        if (bias == TIME_BIAS_NONE)
            continue;
        const bool voids = voids_choice(r, j, rival, bias);
        if (voids || j->bias == TIME_BIAS_NONE) {
            j->bias = bias;
            j->rival = rival;
            j->step = j->standings[rival].out_at;
        }
        if (voids)
            j->decision = DECISION_UNEQUAL;
    }
    free(ranked);
}
