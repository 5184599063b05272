#include "analysis/operate/advice/fix/evaluation.h"

#include <math.h>

#define KEY(name, key) key,
const char *const fix_verdict_keys[] = {FIX_VERDICTS(KEY)};

#define MOST 0.501        /* at most this share of a problem remains */
#define WORSE 1.5         /* a severe problem that grows by this factor is significant */
#define LATE_SHARE 0.2    /* of the runs */
#define SAME_TIME 0.05    /* of the lost time */
#define RECURRING 3       /* this many incidents count as recurring */
#define LONG_FAILOVER 2.5 /* times the outage after a crash */

#define FAILOVER_TIMEOUTS 4 /* upper limit of the reference failover */
#define CHANCE_CHANGES 0.25 /* rate of failovers that may need a second leader change */

/* If some leader changes are spurious, a fix must remove those. */
static double size_of(const struct impact *impact, const struct weights *weights, unsigned kind)
{
    if (kind == PROBLEM_LEADER_CHANGES && (weights->abnormal & PROBLEM_BIT(kind)) != 0)
        return impact->spurious;
    return impact->of[kind];
}

uint32_t impact_problems(const struct impact *impact)
{
    uint32_t found = 0;
    for (unsigned kind = 0; kind < PROBLEM_COUNT; kind++)
        found |= impact->of[kind] > 0 ? PROBLEM_BIT(kind) : 0;
    return found;
}

static bool has_long_outages(const struct impact *impact, const struct weights *weights)
{
    const double failover
        = LONG_FAILOVER * fmin(impact->crash, FAILOVER_TIMEOUTS * impact->timeout);
    if (weights->calm_outage > 0)
        return impact->of[PROBLEM_OUTAGE] > weights->calm_outage;
    return impact->overlaps > 0.5 || impact->longest > 2 * failover
           || impact->of[PROBLEM_OUTAGE] > failover * fmax(weights->faults, 1);
}

uint32_t impact_abnormal(const struct impact *impact, const struct weights *weights)
{
    const double expected = impact->of[PROBLEM_LEADER_CHANGES] - impact->spurious;
    uint32_t found = impact_problems(impact) & SEVERE_PROBLEMS;
    if (has_long_outages(impact, weights))
        found |= PROBLEM_BIT(PROBLEM_OUTAGE);
    if (impact->spurious > CHANCE_CHANGES * fmin(weights->faults, fmax(expected, 1)))
        found |= PROBLEM_BIT(PROBLEM_LEADER_CHANGES);
    return found;
}

uint32_t impact_abnormal_problems(const struct impact *impact, const struct weights *weights)
{
    uint32_t found = impact_problems(impact);
    if (size_of(impact, weights, PROBLEM_LEADER_CHANGES) == 0)
        found &= ~PROBLEM_BIT(PROBLEM_LEADER_CHANGES);
    if (weights->only != 0)
        return found & weights->only;
    if ((found & SEVERE_PROBLEMS) != 0)
        return found & SEVERE_PROBLEMS;
    return (found & weights->abnormal) != 0 ? found & weights->abnormal : found;
}

static uint32_t worst_of(uint32_t problems)
{
    return problems & (0 - problems);
}

double impact_lost_time(const struct impact *impact, const struct weights *weights)
{
    return impact->of[PROBLEM_OUTAGE] + weights->change_cost * impact->of[PROBLEM_LEADER_CHANGES];
}

static bool adds_severe_problem(const struct impact *before, const struct impact *after)
{
    for (unsigned kind = 0; kind < PROBLEM_OUTAGE; kind++)
        if (after->of[kind] > WORSE * before->of[kind])
            return true;
    return after->violates_invariant && !before->violates_invariant;
}

/* A cluster that is still down most of the time has not stabilised, even if its outages have become
 * too long to keep returning. */
static double share_left(const struct impact *before, const struct impact *after,
                         const struct weights *weights, unsigned kind)
{
    const double was = size_of(before, weights, kind);
    const double share = was > 0 ? size_of(after, weights, kind) / was : 1;
    const bool is_still_down
        = kind == PROBLEM_STAYS_DOWN && before->is_unstable && after->down > MOST;
    return is_still_down ? fmax(share, after->down / fmax(before->down, after->down)) : share;
}

/* A fix must remove every severe problem, but only one of outage and leader changes. */
static void measure_effect(struct evaluation *v, const struct impact *before,
                           const struct impact *after, const struct weights *weights)
{
    const uint32_t to_fix = impact_abnormal_problems(before, weights);

    double sum = 0, count = 0, least = 1;
    for (unsigned kind = 0; kind < PROBLEM_COUNT; kind++) {
        const double share = share_left(before, after, weights, kind);
        v->removes |= share <= MOST ? PROBLEM_BIT(kind) : 0;
        if ((to_fix & PROBLEM_BIT(kind)) == 0)
            continue;
        sum += share;
        count++;
        least = fmin(least, share);
    }
    v->left = (to_fix & SEVERE_PROBLEMS) != 0 ? sum / count : least;
    v->is_whole = v->left <= FIX_EQUAL;
    /* Fewer repeated elections are no complete fix. Nor is an unchanged outage fixed just because
     * a longer timeout makes it expected. */
    const bool has_effect = v->left < 1 - FIX_EQUAL || (v->removes & AVAILABILITY_PROBLEMS) != 0;
    const bool is_less = (to_fix & SEVERE_PROBLEMS) == 0 && has_effect;
    if (!weights->is_trial
        && (to_fix & weights->abnormal & (weights->wants_all ? UINT32_MAX : AVAILABILITY_PROBLEMS))
               != 0)
        v->is_whole = (v->is_whole || is_less)
                      && (impact_abnormal(after, weights) & AVAILABILITY_PROBLEMS) == 0;
    if (weights->storm > 0 && after->spurious >= weights->storm)
        v->is_whole = false;
    if (v->is_whole)
        v->removes |= worst_of(to_fix);
}

static enum drawback drawback_of_failovers(const struct impact *before, const struct impact *after)
{
    if (isinf(after->crash) && !isinf(before->crash))
        return DRAWBACK_CRASH;
    if (after->stays_unhealthy && !before->stays_unhealthy)
        return DRAWBACK_UNHEALTHY;
    if ((after->failed & ~before->failed) != 0 && before->late < 1)
        return DRAWBACK_EXPECTATION;
    return DRAWBACK_NONE;
}

/* Logs give each stall an entry of its own, so a list of faults counts as recurring, too. */
static bool comes_again(const struct weights *weights)
{
    return weights->steady || weights->faults >= RECURRING;
}

/* Whether leader changes are more frequent than the faults or crashes explain. */
static bool has_spurious_changes(const struct impact *before, const struct weights *weights)
{
    const double changes = before->of[PROBLEM_LEADER_CHANGES];
    return weights->steady ? changes > weights->crashes
                           : changes > weights->faults || changes >= RECURRING;
}

struct evaluation fix_evaluate(const struct impact *before, const struct impact *after,
                               const struct weights *weights, bool waits)
{
    struct evaluation v = {RATING_NOTHING, drawback_of_failovers(before, after), .left = 1};
    const uint32_t to_fix = impact_abnormal_problems(before, weights);
    const bool severe = (to_fix & SEVERE_PROBLEMS) != 0;
    const double was = impact_lost_time(before, weights);
    const double slower
        = isinf(after->crash) || isinf(before->crash) ? 0 : after->crash - before->crash;
    const double lost_time = impact_lost_time(after, weights);
    v.gain = was - lost_time - (waits ? weights->crashes * slower : 0);
    /* A cluster that is still starting, or still waiting, has not met the faults. */
    if (after->late <= before->late + LATE_SHARE)
        measure_effect(&v, before, after, weights);
    if (adds_severe_problem(before, after)) {
        v.rating = RATING_HARMFUL;
        return v;
    }
    /* Reject a partial fix that doubles the outages: the next `tune` would advise to undo it. */
    const bool doubles_outages = before->of[PROBLEM_OUTAGE] <= MOST * after->of[PROBLEM_OUTAGE];
    if (!severe && v.left > FIX_EQUAL && doubles_outages && lost_time > was)
        return (struct evaluation){RATING_NOTHING, .left = 1};
    if ((v.removes & to_fix) == 0) {
        v.rating = v.left < 1 - FIX_EQUAL ? RATING_LITTLE : RATING_NOTHING;
        return v;
    }
    /* Fixing a severe problem is worth any added downtime. But a timeout that outlasts a single
     * fault only fits this scenario. */
    const bool is_net_gain
        = weights->at_any_cost || v.gain >= fmax(weights->least_gain, SAME_TIME * was);
    const bool outlasts_once = waits && !comes_again(weights);
    const bool only_hides = outlasts_once && (to_fix & ~AVAILABILITY_PROBLEMS) != 0;
    const bool is_worth_the_time = is_net_gain || (severe && !outlasts_once);
    if (v.drawback == DRAWBACK_NONE && (only_hides || !is_worth_the_time))
        v.drawback = DRAWBACK_LOST_TIME;
    const bool stops_spurious_changes = (v.removes & PROBLEM_BIT(PROBLEM_LEADER_CHANGES)) != 0
                                        && has_spurious_changes(before, weights);
    const bool matters
        = severe || is_net_gain || (to_fix & weights->abnormal) != 0 || stops_spurious_changes;
    if (!matters)
        v.rating = RATING_NOTHING;
    else if (v.drawback != DRAWBACK_NONE || (severe && (v.removes & worst_of(to_fix)) == 0))
        v.rating = RATING_TRADE_OFF;
    else
        v.rating = RATING_FIX;
    return v;
}

struct problem_effect fix_effect_of(const struct impact *before, const struct weights *weights,
                                    const struct evaluation *v)
{
    const uint32_t severe = impact_abnormal_problems(before, weights) & SEVERE_PROBLEMS;
    const bool helps = v->rating >= RATING_TRADE_OFF;
    const bool is_halved = helps && (severe == 0 || (v->removes & worst_of(severe)) != 0);
    return (struct problem_effect){v->left, helps && v->is_whole, is_halved, helps,
                                   is_halved && v->rating == RATING_TRADE_OFF};
}

enum fix_verdict fix_verdict_of(const struct impact *before, const struct weights *weights,
                                const struct evaluation *best)
{
    const uint32_t severe = impact_abnormal_problems(before, weights) & SEVERE_PROBLEMS;
    if (best == NULL || !fix_effect_of(before, weights, best).is_halved)
        return severe != 0 || weights->abnormal != 0 ? FIX_NO_FIX : FIX_KEEP;
    if (best->rating == RATING_FIX)
        return FIX_CHOOSE;
    return severe == 0 && weights->has_change_cost && best->drawback == DRAWBACK_LOST_TIME
               ? FIX_KEEP
               : FIX_TRADE_OFF;
}
