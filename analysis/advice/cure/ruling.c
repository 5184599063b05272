#include "analysis/advice/cure/ruling.h"

#include <math.h>

#define KEY(name, key) key,
const char *const cure_ruling_keys[] = {CURE_RULINGS(KEY)};

#define MOST 0.501        /* at most this share of a harm remains */
#define WORSE 1.5         /* a grave harm that grows by this factor is no chance */
#define LATE_SHARE 0.2    /* of the runs */
#define SAME_TIME 0.05    /* of the lost time */
#define RECURRING 3       /* so many incidents are no exception */
#define LONG_FAILOVER 2.5 /* times the outage after a crash */

static bool is_down_by_crash(const struct impact *impact, const struct weights *weights)
{
    return weights->asks_crash && isinf(impact->crash);
}

static double size_of(const struct impact *impact, const struct weights *weights, bool with_crash,
                      unsigned kind)
{
    return kind == HARM_STAYS_DOWN && with_crash && is_down_by_crash(impact, weights)
               ? 1
               : impact->of[kind];
}

static uint32_t harms_in(const struct impact *impact)
{
    uint32_t found = 0;
    for (unsigned kind = 0; kind < HARM_COUNT; kind++)
        found |= impact->of[kind] > 0 ? HARM_BIT(kind) : 0;
    return found;
}

uint32_t impact_problems(const struct impact *impact, const struct weights *weights)
{
    const uint32_t found = harms_in(impact);
    if ((found & GRAVE_HARMS) != 0)
        return found & GRAVE_HARMS;
    return is_down_by_crash(impact, weights) ? HARM_BIT(HARM_STAYS_DOWN) : found;
}

static uint32_t worst_of(uint32_t harms)
{
    return harms & (0 - harms);
}

static double lost_time(const struct impact *impact, const struct weights *weights)
{
    return impact->of[HARM_OUTAGE] + weights->change_cost * impact->of[HARM_LEADER_CHANGES];
}

static bool adds_grave_harm(const struct impact *before, const struct impact *after)
{
    for (unsigned kind = 0; kind < HARM_OUTAGE; kind++)
        if (after->of[kind] > WORSE * before->of[kind])
            return true;
    return after->breaks_promise && !before->breaks_promise;
}

/* Each grave harm must go. Of an outage and changes of leader, one is enough. */
static void measure_effect(struct cure_verdict *v, const struct impact *before,
                           const struct impact *after, const struct weights *weights)
{
    const uint32_t problems = impact_problems(before, weights);
    const bool with_crash = (harms_in(before) & GRAVE_HARMS) == 0;
    double sum = 0, count = 0, least = 1;
    for (unsigned kind = 0; kind < HARM_COUNT; kind++) {
        const double was = size_of(before, weights, with_crash, kind);
        const double share = was > 0 ? size_of(after, weights, with_crash, kind) / was : 1;
        v->removes |= share <= MOST ? HARM_BIT(kind) : 0;
        if ((problems & HARM_BIT(kind)) == 0)
            continue;
        sum += share;
        count++;
        least = fmin(least, share);
    }
    v->left = (problems & GRAVE_HARMS) != 0 ? sum / count : least;
}

static enum drawback drawback_of_failovers(const struct impact *before, const struct impact *after)
{
    return isinf(after->crash) && !isinf(before->crash)                 ? DRAWBACK_CRASH
           : after->stays_unhealthy && !before->stays_unhealthy         ? DRAWBACK_UNHEALTHY
           : (after->failed & ~before->failed) != 0 && before->late < 1 ? DRAWBACK_EXPECTATION
                                                                        : DRAWBACK_NONE;
}

/* Logs give each stall an entry of its own, so a list of faults counts as recurring, too. */
static bool comes_again(const struct weights *weights)
{
    return weights->steady || weights->faults >= RECURRING;
}

/* Whether the scenario has more changes of leader than a user would put up with. */
static bool has_needless_changes(const struct impact *before, const struct weights *weights)
{
    const double changes = before->of[HARM_LEADER_CHANGES];
    return weights->steady ? changes > weights->crashes
                           : changes > weights->faults || changes >= RECURRING;
}

struct cure_verdict cure_judge(const struct impact *before, const struct impact *after,
                               const struct weights *weights, bool waits)
{
    struct cure_verdict v = {RATING_NOTHING, drawback_of_failovers(before, after), .left = 1};
    const uint32_t problems = impact_problems(before, weights);
    const bool grave = (problems & GRAVE_HARMS) != 0;
    const double was = lost_time(before, weights);
    const double dearer
        = isinf(after->crash) || isinf(before->crash) ? 0 : after->crash - before->crash;
    v.gain = was - lost_time(after, weights) - (waits ? weights->crashes * dearer : 0);
    if (adds_grave_harm(before, after)) {
        v.rating = RATING_HARMFUL;
        return v;
    }
    /* A cluster that is still starting, or still waiting, has not met the faults. */
    if (after->late > before->late + LATE_SHARE)
        return v;
    measure_effect(&v, before, after, weights);
    if ((v.removes & problems) == 0) {
        v.rating = v.left < 1 - CURE_EQUAL ? RATING_LITTLE : RATING_NOTHING;
        return v;
    }
    /* Time does not pay for a grave harm. But a timeout that outlasts one single fault only fits
     * this scenario. */
    const bool pays = v.gain >= fmax(weights->least_gain, SAME_TIME * was);
    if (v.drawback == DRAWBACK_NONE && !pays && !(grave && (!waits || comes_again(weights))))
        v.drawback = DRAWBACK_LOST_TIME;
    const bool matters = grave || pays
                         || ((v.removes & HARM_BIT(HARM_LEADER_CHANGES)) != 0
                             && has_needless_changes(before, weights));
    if (!matters)
        v.rating = RATING_NOTHING;
    else if (v.drawback != DRAWBACK_NONE || (grave && (v.removes & worst_of(problems)) == 0))
        v.rating = RATING_TRADE;
    else
        v.rating = RATING_CURE;
    return v;
}

bool cure_is_better(const struct cure_verdict *later, const struct cure_verdict *earlier)
{
    const uint32_t a = worst_of(later->removes & GRAVE_HARMS),
                   b = worst_of(earlier->removes & GRAVE_HARMS);
    if (later->rating != earlier->rating)
        return later->rating > earlier->rating;
    if (a != b)
        return b == 0 || (a != 0 && a < b);
    return later->left < earlier->left - CURE_EQUAL;
}

/* Whether the faults cost clearly more than a failover each. */
static bool is_excessive(const struct impact *impact, const struct weights *weights)
{
    return impact->of[HARM_LEADER_CHANGES] > 2 * weights->faults + 1
           || impact->of[HARM_OUTAGE] > LONG_FAILOVER * impact->crash * fmax(weights->faults, 1);
}

enum cure_ruling cure_rule(const struct impact *before, const struct weights *weights,
                           const struct cure_verdict *best)
{
    const uint32_t grave = impact_problems(before, weights) & GRAVE_HARMS;
    if (best == NULL || (grave != 0 && (best->removes & worst_of(grave)) == 0))
        return grave != 0 || is_excessive(before, weights) ? CURE_NO_CURE : CURE_KEEP;
    if (best->rating == RATING_CURE)
        return CURE_CHOOSE;
    return grave == 0 && weights->priced && best->drawback == DRAWBACK_LOST_TIME ? CURE_KEEP
                                                                                 : CURE_TRADE;
}
