#include "analysis/advice/cure/ruling.h"

#include <math.h>

#define KEY(name, key) key,
const char *const cure_ruling_keys[] = {CURE_RULINGS(KEY)};

#define MOST 0.501        /* at most this share of a harm remains */
#define WORSE 1.5         /* a grave harm that grows by this factor is no chance */
#define LATE_SHARE 0.2    /* of the runs */
#define SAME_TIME 0.05    /* of the lost time */
#define HABIT 3           /* so many incidents are no exception */
#define LONG_FAILOVER 2.5 /* times the outage after a crash */

static bool is_down_by_crash(const struct toll *toll, const struct stakes *stakes)
{
    return stakes->asks_crash && isinf(toll->crash);
}

static double size_of(const struct toll *toll, const struct stakes *stakes, bool with_crash,
                      unsigned kind)
{
    return kind == HARM_STAYS_DOWN && with_crash && is_down_by_crash(toll, stakes) ? 1
                                                                                   : toll->of[kind];
}

static uint32_t harms_in(const struct toll *toll)
{
    uint32_t found = 0;
    for (unsigned kind = 0; kind < HARM_COUNT; kind++)
        found |= toll->of[kind] > 0 ? HARM_BIT(kind) : 0;
    return found;
}

uint32_t toll_problems(const struct toll *toll, const struct stakes *stakes)
{
    const uint32_t found = harms_in(toll);
    if ((found & GRAVE_HARMS) != 0)
        return found & GRAVE_HARMS;
    return is_down_by_crash(toll, stakes) ? HARM_BIT(HARM_STAYS_DOWN) : found;
}

static uint32_t worst_of(uint32_t harms)
{
    return harms & (0 - harms);
}

static double lost_time(const struct toll *toll, const struct stakes *stakes)
{
    return toll->of[HARM_OUTAGE] + stakes->change_cost * toll->of[HARM_LEADER_CHANGES];
}

static bool adds_grave_harm(const struct toll *before, const struct toll *after)
{
    for (unsigned kind = 0; kind < HARM_OUTAGE; kind++)
        if (after->of[kind] > WORSE * before->of[kind])
            return true;
    return after->breaks_promise && !before->breaks_promise;
}

/* Each grave harm must go. Of an outage and changes of leader, one is enough. */
static void measure_effect(struct cure_verdict *v, const struct toll *before,
                           const struct toll *after, const struct stakes *stakes)
{
    const uint32_t problems = toll_problems(before, stakes);
    const bool with_crash = (harms_in(before) & GRAVE_HARMS) == 0;
    double sum = 0, count = 0, least = 1;
    for (unsigned kind = 0; kind < HARM_COUNT; kind++) {
        const double was = size_of(before, stakes, with_crash, kind);
        const double share = was > 0 ? size_of(after, stakes, with_crash, kind) / was : 1;
        v->removes |= share <= MOST ? HARM_BIT(kind) : 0;
        if ((problems & HARM_BIT(kind)) == 0)
            continue;
        sum += share;
        count++;
        least = fmin(least, share);
    }
    v->left = (problems & GRAVE_HARMS) != 0 ? sum / count : least;
}

static enum drawback drawback_of_guards(const struct toll *before, const struct toll *after)
{
    return isinf(after->crash) && !isinf(before->crash)                 ? DRAWBACK_CRASH
           : after->stays_sick && !before->stays_sick                   ? DRAWBACK_SICKNESS
           : (after->failed & ~before->failed) != 0 && before->late < 1 ? DRAWBACK_EXPECTATION
                                                                        : DRAWBACK_NONE;
}

/* Logs give each stall an entry of its own, so a list of faults can be a habit, too. */
static bool comes_again(const struct stakes *stakes)
{
    return stakes->steady || stakes->faults >= HABIT;
}

/* Whether the scenario has more changes of leader than a user would put up with. */
static bool has_needless_changes(const struct toll *before, const struct stakes *stakes)
{
    const double changes = before->of[HARM_LEADER_CHANGES];
    return stakes->steady ? changes > stakes->crashes
                          : changes > stakes->faults || changes >= HABIT;
}

struct cure_verdict cure_judge(const struct toll *before, const struct toll *after,
                               const struct stakes *stakes, bool waits)
{
    struct cure_verdict v = {WORTH_NOTHING, drawback_of_guards(before, after), .left = 1};
    const uint32_t problems = toll_problems(before, stakes);
    const bool grave = (problems & GRAVE_HARMS) != 0;
    const double was = lost_time(before, stakes);
    const double dearer
        = isinf(after->crash) || isinf(before->crash) ? 0 : after->crash - before->crash;
    v.gain = was - lost_time(after, stakes) - (waits ? stakes->crashes * dearer : 0);
    if (adds_grave_harm(before, after)) {
        v.worth = WORTH_HARMFUL;
        return v;
    }
    /* A cluster that is still starting, or still waiting, has not met the faults. */
    if (after->late > before->late + LATE_SHARE)
        return v;
    measure_effect(&v, before, after, stakes);
    if ((v.removes & problems) == 0) {
        v.worth = v.left < 1 - CURE_EQUAL ? WORTH_LITTLE : WORTH_NOTHING;
        return v;
    }
    /* Time does not pay for a grave harm. But a timeout that outlasts one single fault only fits
     * this scenario. */
    const bool pays = v.gain >= fmax(stakes->least_gain, SAME_TIME * was);
    if (v.drawback == DRAWBACK_NONE && !pays && !(grave && (!waits || comes_again(stakes))))
        v.drawback = DRAWBACK_LOST_TIME;
    const bool matters = grave || pays
                         || ((v.removes & HARM_BIT(HARM_LEADER_CHANGES)) != 0
                             && has_needless_changes(before, stakes));
    if (!matters)
        v.worth = WORTH_NOTHING;
    else if (v.drawback != DRAWBACK_NONE || (grave && (v.removes & worst_of(problems)) == 0))
        v.worth = WORTH_TRADE;
    else
        v.worth = WORTH_CURE;
    return v;
}

bool cure_is_better(const struct cure_verdict *later, const struct cure_verdict *earlier)
{
    const uint32_t a = worst_of(later->removes & GRAVE_HARMS),
                   b = worst_of(earlier->removes & GRAVE_HARMS);
    if (later->worth != earlier->worth)
        return later->worth > earlier->worth;
    if (a != b)
        return b == 0 || (a != 0 && a < b);
    return later->left < earlier->left - CURE_EQUAL;
}

/* Whether the faults cost clearly more than a failover each. */
static bool is_excessive(const struct toll *toll, const struct stakes *stakes)
{
    return toll->of[HARM_LEADER_CHANGES] > 2 * stakes->faults + 1
           || toll->of[HARM_OUTAGE] > LONG_FAILOVER * toll->crash * fmax(stakes->faults, 1);
}

enum cure_ruling cure_rule(const struct toll *before, const struct stakes *stakes,
                           const struct cure_verdict *best)
{
    const uint32_t grave = toll_problems(before, stakes) & GRAVE_HARMS;
    if (best == NULL || (grave != 0 && (best->removes & worst_of(grave)) == 0))
        return grave != 0 || is_excessive(before, stakes) ? CURE_NO_CURE : CURE_KEEP;
    if (best->worth == WORTH_CURE)
        return CURE_CHOOSE;
    return grave == 0 && stakes->priced && best->drawback == DRAWBACK_LOST_TIME ? CURE_KEEP
                                                                                : CURE_TRADE;
}
