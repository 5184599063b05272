/* Finds the fault groups that cause the problem, by running the scenario without some of them. */
#include <math.h>

#include "analysis/operate/advice/fix/measure.h"
#include "analysis/operate/advice/fix/runs.h"
#include "analysis/record/observed.h"

#define BLAMED_MAX 3      /* a longer list is no more useful than "the faults" */
#define MOST 0.5          /* at most this share of the problem remains without its cause */
#define FAILOVERS 3       /* a defect with less downtime than this many failovers is not reported */
#define COSTLY_SHARE 0.05 /* of the time; more downtime than this is never normal */

struct experiments {
    struct fix_search *search;
    struct evaluation without[1u << FAULT_GROUPS_MAX]; /* by the bits of the missing fault groups */
    bool is_known[1u << FAULT_GROUPS_MAX];
    struct failure *failure;
};

static bool try_without(struct experiments *x, uint8_t bits)
{
    struct fix_search *search = x->search;
    if (x->is_known[bits])
        return true;
    struct scenario *s = fix_plan_apply(search, &search->plan, search->present, 1);
    if (s != NULL)
        faults_remove(&search->faults, bits, s, &search->arena);
    x->is_known[bits] = true;
    return fix_try_altered(search, search->present, s, &x->without[bits], x->failure);
}

/* Of the fault groups in `suspects`, those without which at most this share of the problem is
 * left. */
static uint8_t those_that_leave(const struct experiments *x, uint8_t suspects, double share)
{
    uint8_t found = 0;
    for (unsigned bit = 1; bit <= suspects; bit <<= 1)
        if ((suspects & bit) != 0 && x->without[bit].left <= share)
            found |= (uint8_t) bit;
    return found;
}

/* The main cause can mask a second one, which shows only without the first. */
static bool blame_rest(struct experiments *x, uint8_t suspects)
{
    struct fault_groups *all = &x->search->faults;
    if (all->blamed == 0 || __builtin_popcount(all->blamed) >= BLAMED_MAX)
        return true;
    for (unsigned bit = 1; bit <= suspects && !all->explains_all; bit <<= 1) {
        const uint8_t both = (uint8_t) (all->blamed | (suspects & bit));
        if (!try_without(x, both))
            return false;
        all->explains_all = x->without[both].left <= FIX_EQUAL;
        all->blamed = all->explains_all ? both : all->blamed;
    }
    return true;
}

/* Tries three explanations in order: the problem needs each of several groups; each group causes a
 * part of it; each group alone causes all of it. */
static bool blame(struct experiments *x, uint8_t suspects)
{
    struct fault_groups *all = &x->search->faults;
    if (suspects == 0 || !try_without(x, suspects))
        return suspects == 0;
    if (x->without[suspects].left > MOST)
        return true;
    for (unsigned bit = 1; bit <= suspects; bit <<= 1)
        if ((suspects & bit) != 0 && !try_without(x, (uint8_t) bit))
            return false;
    const uint8_t explanations[] = {those_that_leave(x, suspects, MOST),
                                    those_that_leave(x, suspects, 1 - FIX_EQUAL), suspects};
    for (size_t i = 0; i < sizeof explanations && all->blamed == 0; i++) {
        const uint8_t bits = explanations[i];
        if (bits == 0 || __builtin_popcount(bits) > BLAMED_MAX)
            continue;
        if (!try_without(x, bits))
            return false;
        if (x->without[bits].left <= MOST) {
            all->blamed = bits;
            all->explains_all = x->without[bits].left <= FIX_EQUAL;
        }
    }
    return blame_rest(x, suspects);
}

/* A defect or a stall often causes a problem only while its machine leads, so the worst run
 * counts. */
static double worst_time_down(const struct fix_search *search)
{
    const struct fix_sample *sample = &search->present->samples[LOAD_WORSE];
    double worst = 0;
    for (unsigned i = 0; i < sample->count; i++)
        worst = fmax(worst, problems_time_down(&sample->runs[i].problems));
    return worst;
}

/* One failover per fault is normal, but not if a defect causes all these faults. The default
 * timeouts are the reference, so that longer ones cannot justify the outages that they prolong. */
static bool may_have_costly_defect(const struct fix_search *search)
{
    const struct impact *now = &search->present->impact;
    const double failover = fmin(now->crash, 2 * fmin(now->timeout, search->range.standard / 1e9));
    return search->request.subject == SUBJECT_SCENARIO
           && worst_time_down(search) > FAILOVERS * failover;
}

/* Short stalls stop writes without an election. Runs with added stalls would skew the share. */
static uint8_t costly_faults(const struct fix_search *search)
{
    const struct fix_plan *plan = &search->plan;
    const double share = worst_time_down(search) * 1e9 / (double) plan->duration;
    const bool is_as_written
        = search->request.subject == SUBJECT_SCENARIO && !plan->as_year && plan->gap == 0;
    if (!is_as_written || share < COSTLY_SHARE)
        return 0;
    uint8_t bits = faults_defects(&search->faults, search->request.scenario);
    for (uint32_t i = 0; i < search->request.scenario->hiccup_count; i++)
        bits |= search->faults.of_stall[i];
    return bits;
}

/* Worth naming: faults that logs recorded, and defects, because they persist. */
static uint8_t worth_naming(const struct fault_groups *all, const struct scenario *s)
{
    const bool is_from_logs = scenario_provenance(s)->observed.has_changes;
    const uint8_t bits = (uint8_t) (is_from_logs ? (1u << all->count) - 1 : faults_defects(all, s));
    return __builtin_popcount(bits) <= BLAMED_MAX ? bits : 0;
}

bool fix_blame_faults(struct fix_search *search, struct failure *failure)
{
    const struct fix_request *r = &search->request;
    struct fault_groups *all = &search->faults;
    struct experiments x = {search, .failure = failure};
    if (r->shared_budget == NULL || r->subject == SUBJECT_EXAMPLES)
        return true;
    all->real = worth_naming(all, r->scenario);
    if (!search->is_normal)
        return blame(&x, (uint8_t) ((1u << all->count) - 1));
    const uint8_t defects = may_have_costly_defect(search) ? faults_defects(all, r->scenario) : 0;
    if (!blame(&x, defects | costly_faults(search)))
        return !failure->set;
    if (all->blamed != 0 && (x.without[all->blamed].removes & PROBLEM_BIT(PROBLEM_OUTAGE)) != 0) {
        search->weights.abnormal |= PROBLEM_BIT(PROBLEM_OUTAGE);
        search->evidence.has_costly_defect = true;
        fix_search_decide(search);
    } else {
        all->blamed = 0;
    }
    return true;
}
