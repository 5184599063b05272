/* Finds the fault groups that cause a finding, by running the scenario without some of them. */
#include "analysis/operate/advice/adviser.h"

#include "analysis/adviser/thresholds.h"
#include "analysis/problems/needed.h"
#include "analysis/rate/everyday.h"

#define BLAMED_MAX 3 /* a longer list is no more useful than "the faults" */

/* The results of one trial of the present candidate, by the bits of the fault groups that they
 * lack. */
struct omissions {
    struct adviser *adviser;
    unsigned trial;
    uint8_t groups;                                          /* that the trial has */
    struct trial_result *results[2][1u << FAULT_GROUPS_MAX]; /* [1]: with the fresh seeds */
    struct failure *failure;
};

struct omission {
    struct adviser *adviser;
    uint8_t bits;
};

static void omit(const void *context, struct scenario *scenario)
{
    const struct omission *o = context;
    faults_remove(&o->adviser->faults, o->bits, scenario, &o->adviser->search.arena);
}

static bool run_without(struct omissions *x, uint8_t bits, bool is_fresh)
{
    struct advice_search *search = &x->adviser->search;
    const struct trial *trial = &search->trials[x->trial];
    if (x->results[is_fresh][bits] != NULL)
        return true;
    x->results[is_fresh][bits] = result_create(&search->bench);
    struct pace pace = search->present->pace;
    pace.rate = (struct rate){0};
    const struct result_job job = {&search->bench,
                                   search->bench.scenario,
                                   &pace,
                                   x->results[is_fresh][bits],
                                   is_fresh ? DEPTH_VERIFY : DEPTH_SAMPLE,
                                   x->failure,
                                   omit,
                                   &(struct omission){x->adviser, bits}};
    return trial->measure(&job, trial);
}

static bool is_evident(const struct trial_result *result, unsigned symptom)
{
    const struct count count = result != NULL ? result->counts[symptom] : (struct count){0};
    return count.failing >= EVIDENCE_RUNS || 2 * count.failing > count.runs;
}

/* Leaves *removal untested if too few runs show the finding. */
static bool try_without(struct omissions *x, const struct finding *f, uint8_t bits,
                        struct removal *removal)
{
    /* Both results have the same seeds, and enough of them must show the problem. */
    struct trial_result *const *present = x->adviser->search.present->results[f->trial];
    const bool is_fresh = !is_evident(present[0], f->symptom);
    if (!is_evident(present[is_fresh], f->symptom) || (is_fresh && f->standing == STANDING_NORMAL))
        return true;
    if (!run_without(x, bits, is_fresh))
        return false;
    const struct count now = present[is_fresh]->counts[f->symptom];
    const struct count left = x->results[is_fresh][bits]->counts[f->symptom];
    const bool is_rate = f->trial == TRIAL_RATE;
    *removal = (struct removal){now.amount, is_rate || left.failing > 0 ? left.amount : 0,
                                .is_tested = is_rate || left.runs > 0};
    return true;
}

/* Leaves the groups that the problem needs as a whole. */
static bool drop_harmless(struct omissions *x, const struct finding *f, uint8_t *groups)
{
    for (unsigned i = 0; i < FAULT_GROUPS_MAX; i++) {
        const uint8_t others = *groups & (uint8_t) ~(1u << i);
        struct removal removal = {0};
        if (others == *groups || others == 0)
            continue;
        if (!try_without(x, f, others, &removal))
            return false;
        if (needed_faults(&removal, 1) != 0)
            *groups = others;
    }
    return true;
}

/* Either the problem needs each of some groups, or each group causes a part of it. */
static bool blame(struct omissions *x, const struct finding *f, uint8_t *blamed)
{
    struct removal all = {0}, each[FAULT_GROUPS_MAX] = {0};
    if (!try_without(x, f, x->groups, &all))
        return false;
    if (needed_faults(&all, 1) == 0)
        return true;
    for (unsigned i = 0; i < FAULT_GROUPS_MAX; i++)
        if ((x->groups >> i & 1) != 0 && !try_without(x, f, (uint8_t) (1u << i), &each[i]))
            return false;
    *blamed = (uint8_t) needed_faults(each, FAULT_GROUPS_MAX);
    if (*blamed == 0) {
        *blamed = x->groups;
        if (!drop_harmless(x, f, blamed))
            return false;
    }
    if (__builtin_popcount(*blamed) > BLAMED_MAX)
        *blamed = 0;
    return true;
}

/* The defects can be only a part of the cause, so that their repair is not enough. */
static bool try_repair(struct omissions *x, const struct finding *f, uint8_t blamed)
{
    struct adviser *a = x->adviser;
    const uint8_t defects = faults_defects(&a->faults, a->scenario) & x->groups;
    const bool is_partial = (blamed & defects) != 0 && (blamed & ~defects) != 0;
    struct removal repair = {0};
    if (f->standing != STANDING_ASKED || !is_partial)
        return true;
    if (!try_without(x, f, defects, &repair))
        return false;
    /* A rate is fixed once it is below the limit, however little it has fallen. */
    const struct trial_result *left = x->results[0][defects];
    const bool remains = f->trial == TRIAL_RATE
                             ? left != NULL && left->counts[f->symptom].failing > 0
                             : needed_faults(&repair, 1) == 0;
    a->outlasts_repair |= repair.is_tested && remains;
    return true;
}

/* A rare finding needs many runs, and the answer names it only if it is the question. */
static bool can_wait(const struct advice_search *search, unsigned index)
{
    const struct finding *f = &search->findings[index];
    return (findings_distinct(search) & FINDING_BIT(index)) == 0
           && !is_evident(search->present->results[f->trial][0], f->symptom);
}

static bool blame_trial(struct adviser *a, unsigned trial, uint8_t groups, bool late,
                        struct failure *failure)
{
    const struct advice_search *search = &a->search;
    struct omissions x = {a, trial, groups, .failure = failure};
    bool good = true;
    for (unsigned i = 0; i < search->finding_count && good; i++) {
        const struct finding *f = &search->findings[i];
        const bool has_runs = f->symptom != SYMPTOM_TOO_BUSY;
        const bool matters = f->standing != STANDING_NORMAL || trial == TRIAL_WRITTEN;
        if (f->trial == trial && matters && has_runs && can_wait(search, i) == late)
            good = blame(&x, f, &a->blamed[i]) && try_repair(&x, f, a->blamed[i]);
    }
    for (unsigned fresh = 0; fresh < 2; fresh++)
        for (unsigned bits = 0; bits < 1u << FAULT_GROUPS_MAX; bits++)
            if (x.results[fresh][bits] != NULL)
                result_close(x.results[fresh][bits]);
    return good;
}

/* The groups that can change the rate of false failovers. */
static uint8_t everyday_groups(const struct adviser *a)
{
    uint8_t bits = faults_of_hardware(&a->faults);
    for (uint32_t i = 0; i < a->scenario->hiccup_count; i++)
        bits |= a->faults.of_stall[i];
    for (uint32_t i = 0; i < a->scenario->fault_count; i++)
        if (everyday_keeps_fault(a->scenario, i))
            bits |= a->faults.of_fault[i];
    return bits;
}

bool adviser_blame(struct adviser *a, bool late, struct failure *failure)
{
    struct advice_search *search = &a->search;
    const uint8_t all = (uint8_t) ((1u << a->faults.count) - 1);
    /* A standard failure replaces the faults, but keeps the links and the disks. */
    const uint8_t hardware
        = faults_defects(&a->faults, a->scenario) & faults_of_hardware(&a->faults);
    for (unsigned trial = 0; trial < search->trial_count; trial++) {
        const bool is_failure
            = *trial_fault(&search->trials[trial]) != '\0' || (trial > 0 && trial == a->slow_trial);
        uint8_t groups = is_failure ? hardware : 0;
        if (trial == TRIAL_RATE)
            groups = everyday_groups(a);
        else if (trial_varies_scenario(&search->trials[trial]))
            groups = all;
        if (groups != 0 && !blame_trial(a, trial, groups, late, failure))
            return false;
    }
    return true;
}
