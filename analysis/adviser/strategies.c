#include "analysis/adviser/strategies.h"

#include <stdlib.h>

#include "analysis/adviser/candidates.h"
#include "analysis/adviser/contest.h"

static unsigned adjustments_that(const struct candidate *candidate,
                                 bool (*holds)(const struct adjustment *adjustment))
{
    unsigned bits = 0;
    for (unsigned i = 0; i < candidate->adjustment_count; i++)
        bits |= (unsigned) holds(candidate->adjustments[i]) << i;
    return bits;
}

static bool is_not_longer(const struct adjustment *adjustment)
{
    return !adjustment->is_longer;
}

static bool is_in_range(const struct adjustment *adjustment)
{
    return adjustment->range != NULL;
}

static bool is_allowed(const struct contest *c, const struct adjustment *adjustment)
{
    if (c->allowance.only_corrections)
        return adjustment->fix.corrects_bug;
    if (adjustment->is_for_storm && !c->allowance.storm_timeouts)
        return false;
    if (adjustment->range != NULL || c->aim.rounds_up)
        return adjustment->range != NULL && c->allowance.values;
    if (adjustment_is_layout(adjustment))
        return c->allowance.layouts;
    return !adjustment->is_heavy || c->allowance.weakens;
}

static void add_successors(struct contest *c, const struct candidate *candidate,
                           bool (*holds)(const struct adjustment *adjustment))
{
    struct advice_search *search = c->search;
    for (const struct adjustment *a = search->adjustments;
         a < search->adjustments + search->adjustment_count; a++)
        if (is_allowed(c, a) && (holds == NULL || holds(a)))
            contest_add(c, candidate_with(search, candidate, a));
}

static bool improve(struct contest *c, struct candidate **best)
{
    for (const struct candidate *before = NULL; before != *best;) {
        before = *best;
        contest_begin(c, *best);
        for (unsigned i = 0; i < before->adjustment_count && before->adjustment_count > 1; i++)
            contest_add(c, candidate_keeping(c->search, before, ~(1u << i)));
        add_successors(c, before, NULL);
        if (!contest_find_best(c, best))
            return false;
    }
    return true;
}

/* Aim: an adjustment that changes no run is not worth pairing. */
static bool find_effect(struct contest *c, struct candidate *candidate, bool *has_effect)
{
    struct advice_search *search = c->search;
    uint64_t own_findings = 0;
    for (unsigned i = 0; i < search->finding_count; i++)
        own_findings
            |= rule_is_own(search, &search->findings[i]) ? c->aim.asked & FINDING_BIT(i) : 0;
    const uint64_t question = own_findings != 0 ? own_findings : c->aim.asked;
    *has_effect = false;
    for (unsigned i = 0; i < search->finding_count && !*has_effect; i++) {
        const struct finding *f = &search->findings[i];
        const enum depth depth = f->trial == TRIAL_RATE ? DEPTH_GLANCE : DEPTH_SCREEN;
        const bool is_affordable = candidate_has_depth(candidate, f->trial, depth)
                                   || !budget_is_spent(search->bench.budget);
        if ((question & FINDING_BIT(i)) == 0 || !is_affordable)
            continue;
        if (!search_fill(search, candidate, f->trial, depth, c->failure))
            return false;
        const struct trial_result *own = candidate->results[f->trial][0],
                                  *now = search->present->results[f->trial][0];
        *has_effect = !candidate->is_refused
                      && (own->digest != now->digest
                          || rule_grade(search, candidate, f, false) < GRADE_REMAINS);
    }
    return true;
}

/* The other values are fine tuning, which improve() adds afterwards. */
static bool is_worth_pairing(const struct adjustment *adjustment)
{
    return adjustment->range == NULL || adjustment->is_main || adjustment->is_default;
}

/* Aim: settings that do not fail over need no guard, but their repair may. */
static bool may_guard_repair(const struct advice_search *search,
                             const struct adjustment *adjustment)
{
    return fix_changes_value(&adjustment->fix.changes, "workload.guard") != NULL
           && rule_lacks_failover(search, TRIAL_CRASH);
}

static bool add_pairs(struct contest *c, const struct candidate *start)
{
    struct advice_search *search = c->search;
    for (const struct adjustment *a = search->adjustments;
         a < search->adjustments + search->adjustment_count; a++) {
        const bool is_first = a->range == NULL || a->is_default;
        if (!is_first || !is_allowed(c, a))
            continue;
        bool has_effect = may_guard_repair(search, a);
        if (!has_effect && !find_effect(c, candidate_with(search, start, a), &has_effect))
            return false;
        if (has_effect)
            add_successors(c, candidate_with(search, start, a), is_worth_pairing);
    }
    return true;
}

/* Aim: a fix can need another adjustment, as fencing needs tokens that survive a restart. So it is
 * tried after each adjustment that changes it, even if neither has an effect alone. */
static void add_dependent_pairs(struct contest *c, const struct candidate *start)
{
    struct advice_search *search = c->search;
    const struct adjustment *end = search->adjustments + search->adjustment_count;
    for (const struct adjustment *a = search->adjustments; a < end; a++) {
        if (a->fix.recipe == RECIPE_NONE || !is_allowed(c, a))
            continue;
        for (const struct adjustment *first = search->adjustments; first < end; first++) {
            if (!is_allowed(c, first) || !is_worth_pairing(first))
                continue;
            const struct candidate *candidate = candidate_with(search, start, first);
            if (candidate_changes_fix(search, candidate, a))
                contest_add(c, candidate_with(search, candidate, a));
        }
    }
}

static bool is_shorter_main(const struct adjustment *adjustment)
{
    return adjustment->is_main && !adjustment->is_longer;
}

static bool leaves_problems(const struct contest *c, const struct candidate *candidate)
{
    const struct candidate_score score = rule_score(c->search, candidate, c->aim);
    for (enum rank rank = 0; rank < RANK_COUNT; rank++)
        if (score.asked[rank] > 0)
            return true;
    return false;
}

/* Aim: a failover can be the sum of two waits, of which neither alone can meet a goal. Tries the
 * lowest value of each other range with the shorter timeouts; improve() then raises it again. */
static bool shorten_two(struct contest *c, struct candidate **best)
{
    struct advice_search *search = c->search;
    const struct candidate *before = *best;
    const struct value_range *range = search->bench.ranges.all;
    if (!search->reach.is_short || !leaves_problems(c, before))
        return true;
    contest_begin(c, *best);
    for (const struct adjustment *a = search->adjustments;
         a < search->adjustments + search->adjustment_count; a++) {
        const bool is_lowest = a->range != NULL && a->range != range;
        if (is_lowest && !a->is_longer && is_allowed(c, a))
            add_successors(c, candidate_with(search, before, a), is_shorter_main);
        if (is_lowest)
            range = a->range;
    }
    return contest_find_best(c, best) && (*best == before || improve(c, best));
}

/* The adjustment from an absurd timeout to the usual one, which is the first in its range; or
 * NULL. */
static const struct adjustment *way_back(const struct advice_search *search)
{
    const struct value_ranges *l = &search->bench.ranges;
    const bool is_own_setting = l->count > 0 && l->all[0].setting.present.min > 0; /* not derived */
    if (!is_own_setting || l->is_limited || !value_ranges_is_absurd(l, l->all[0].present))
        return NULL;
    for (const struct adjustment *a = search->adjustments;
         a < search->adjustments + search->adjustment_count; a++)
        if (a->range == l->all)
            return a;
    return NULL;
}

static bool is_switch(const struct adjustment *adjustment)
{
    return adjustment->is_switch;
}

/* Aim: a longer timeout only hides a symptom that it keeps in a standard failure. A switch that
 * removes both takes its place, even a costly one such as an upgrade. It is no addition. */
static bool replace_timeouts(struct contest *c, struct candidate **best)
{
    const struct candidate *before = *best;
    const uint64_t others = c->aim.others, hidden = rule_hidden_by(c->search, before);
    if (hidden == 0)
        return true;
    c->aim.others |= hidden;
    contest_list_stages(c);
    contest_begin(c, *best);
    add_successors(c, candidate_keeping(c->search, before, adjustments_that(before, is_not_longer)),
                   is_switch);
    const bool good = contest_find_best(c, best);
    c->aim.others = others;
    contest_list_stages(c);
    return good && (*best == before || improve(c, best));
}

/* Aim: a margin is a larger value, and no reason for another switch. */
static bool round_up(struct contest *c, struct candidate **best)
{
    if (adjustments_that(*best, is_in_range) == 0)
        return true;
    c->aim.rounds_up = true;
    contest_list_stages(c);
    const bool good = improve(c, best);
    c->aim.rounds_up = false;
    return good;
}

/* Aim: each adjustment is needed for the question, or for the outage of its storm. Other problems
 * only decide between fixes. */
static bool drop_unneeded(struct contest *c, struct candidate **best)
{
    const uint64_t of_storm = c->aim.others & rule_findings(c->search, STANDING_ASKED);
    if (c->aim.others == of_storm || (*best)->adjustment_count < 2)
        return true;
    const struct aim aim = c->aim;
    const struct allowance allowance = c->allowance;
    c->aim.others = of_storm;
    c->aim.rounds_up = true; /* keeps the margin, and adds no switch */
    c->allowance.values = false;
    contest_list_stages(c);
    const bool good = improve(c, best);
    c->aim = aim;
    c->allowance = allowance;
    return good;
}

static bool try_pairs(struct contest *c, struct candidate **best)
{
    struct candidate *start = *best;
    const struct adjustment *back = way_back(c->search);
    contest_begin(c, start);
    add_successors(c, start, NULL);
    /* Aim: spend no runs on an absurd timeout, which hides the effect of other adjustments. */
    if (back != NULL)
        add_successors(c, candidate_with(c->search, start, back), NULL);
    else if (!add_pairs(c, start))
        return false;
    add_dependent_pairs(c, back != NULL ? candidate_with(c->search, start, back) : start);
    if (!contest_find_best(c, best) || (*best != start && !improve(c, best))
        || !shorten_two(c, best))
        return false;
    return *best == start
           || (replace_timeouts(c, best) && round_up(c, best) && drop_unneeded(c, best));
}

static bool try_one_more(struct contest *c, struct candidate **best)
{
    struct advice_search *search = c->search;
    contest_begin(c, *best);
    for (const struct adjustment *a = search->adjustments;
         a < search->adjustments + search->adjustment_count; a++) {
        if (!is_allowed(c, a) || fix_changes_share_keys(&a->fix.changes, &(*best)->changes))
            continue;
        struct candidate *candidate = candidate_with(search, *best, a);
        if (fix_changes_include(&candidate->changes, &(*best)->changes))
            contest_add(c, candidate);
    }
    return contest_find_best(c, best);
}

/* What the fresh seeds show can make another candidate the best, so the strategy then begins again.
 * It repeats no run. */
static bool search_with(bool (*strategy)(struct contest *c, struct candidate **best),
                        struct contest *c, struct candidate **best)
{
    struct candidate *start = *best, *verified;
    bool good = true;
    do {
        verified = *best;
        *best = start;
        contest_list_stages(c);
        good = strategy(c, best) && (*best == start || contest_verify(c, *best));
    } while (good && *best != start && *best != verified);
    free(c->entries);
    return good;
}

bool search_pairs(struct advice_search *search, struct aim aim, struct allowance allowance,
                  struct candidate **best, struct failure *failure)
{
    return search_with(try_pairs, &(struct contest){search, aim, allowance, .failure = failure},
                       best);
}

bool search_steps(struct advice_search *search, struct aim aim, struct allowance allowance,
                  struct candidate **best, struct failure *failure)
{
    return search_with(improve, &(struct contest){search, aim, allowance, .failure = failure},
                       best);
}

bool search_one_more(struct advice_search *search, struct aim aim, struct allowance allowance,
                     struct candidate **best, struct failure *failure)
{
    return search_with(try_one_more, &(struct contest){search, aim, allowance, .failure = failure},
                       best);
}

static bool undoes_setting(const struct candidate *candidate)
{
    for (unsigned i = 0; i < candidate->adjustment_count; i++)
        if (candidate->adjustments[i]->fix.replaced.count > 0)
            return true;
    return false;
}

/* Aim: if the fix works around a setting, users learn of it, and why it is not simply undone. */
bool search_undone(struct advice_search *search, struct failure *failure)
{
    const uint64_t asked = rule_findings(search, STANDING_ASKED);
    if (asked == 0 || search->choice == search->present || undoes_setting(search->choice))
        return true;
    const struct finding *worst = &search->findings[__builtin_ctzll(asked)];
    for (const struct adjustment *a = search->adjustments;
         a < search->adjustments + search->adjustment_count && search->undone == NULL; a++) {
        if (!a->is_switch || a->fix.replaced.count == 0 || budget_is_spent(search->bench.budget))
            continue;
        struct candidate *candidate = candidate_with(search, search->present, a);
        bool removes = candidate != search->present;
        for (enum depth depth = DEPTH_SCREEN; depth <= DEPTH_SAMPLE && removes; depth++) {
            if (!search_fill(search, candidate, worst->trial, depth, failure))
                return false;
            removes = rule_grade(search, candidate, worst, false) == GRADE_GONE;
        }
        search->undone = removes ? candidate : NULL;
    }
    for (unsigned trial = 0; search->undone != NULL && trial < search->trial_count; trial++)
        if (trial != TRIAL_RATE && candidate_has_depth(search->present, trial, DEPTH_SCREEN)
            && !search_fill(search, search->undone, trial, DEPTH_SCREEN, failure))
            return false;
    return true;
}
