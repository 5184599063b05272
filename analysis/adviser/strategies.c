#include "analysis/adviser/strategies.h"

#include <stdlib.h>

#include "analysis/adviser/candidates.h"
#include "analysis/adviser/named_leader.h"
#include "analysis/adviser/outlasting.h"
#include "analysis/adviser/rates.h"
#include "analysis/base/array.h"
#include "sim/assert.h"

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

/* ---- Stages ---------------------------------------------------------------------------------- */

static void add_stage(struct contest *c, unsigned trial, enum depth depth)
{
    if (depth == DEPTH_GLANCE && trial > TRIAL_MEANWHILE)
        depth = DEPTH_SCREEN;
    for (unsigned i = 0; i < c->stage_count; i++)
        if (c->stages[i].trial == trial && (c->stages[i].depth == depth || trial == TRIAL_CHECK))
            return;
    sim_assert(c->stage_count < STAGES_MAX);
    c->stages[c->stage_count++] = (struct stage){trial, depth};
}

static void add_stages_of(struct contest *c, uint64_t findings, enum depth depth)
{
    for (unsigned i = 0; i < c->search->finding_count; i++)
        if ((findings & FINDING_BIT(i)) != 0 && c->search->findings[i].trial != TRIAL_RATE)
            add_stage(c, c->search->findings[i].trial, depth);
}

static void add_stages_of_question(struct contest *c, enum depth depth)
{
    const struct advice_search *search = c->search;
    add_stages_of(c, c->aim.others, depth);
    add_stages_of(c, c->aim.asked, depth);
    if (search->request.preferred != NULL)
        add_stage(c, search->preferred_trial, depth);
    const bool runs_differ = has_any_fault(search->bench.scenario)
                             || search->bench.symptoms.goals.count > 0
                             || candidate_has_depth(search->present, TRIAL_LONGER, DEPTH_SCREEN)
                             || candidate_has_depth(search->present, TRIAL_WRITTEN, DEPTH_VERIFY);
    if (depth < DEPTH_VERIFY || runs_differ)
        add_stage(c, TRIAL_WRITTEN, depth);
    const bool needs_margin = c->aim.needs_margin || depth == DEPTH_VERIFY;
    for (unsigned trial = TRIAL_LONGER; needs_margin && trial <= TRIAL_MEANWHILE; trial++)
        if (candidate_has_depth(search->present, trial, DEPTH_SCREEN))
            add_stage(c, trial, depth == DEPTH_VERIFY ? DEPTH_SAMPLE : depth);
    if (needs_margin && depth >= DEPTH_SAMPLE && rule_worst_problem(search) != NULL)
        add_stage(c, TRIAL_EXTENDED, depth);
    if (depth >= DEPTH_SAMPLE)
        add_stage(c, TRIAL_COMPLETED, depth);
}

/* Each other trial gets as many runs as the present settings needed there. */
static void add_other_stages(struct contest *c, enum depth depth)
{
    const struct advice_search *search = c->search;
    for (unsigned trial = 0; trial < search->trial_count; trial++) {
        const bool is_needed = depth < DEPTH_VERIFY || trial == TRIAL_CRASH
                               || search->trials[trial].role == ROLE_OWN;
        const bool is_known = candidate_has_depth(search->present, trial, depth)
                              || candidate_has_depth(search->reference, trial, depth);
        if (is_needed && is_known && search->trials[trial].role != ROLE_EVIDENCE
            && !search->trials[trial].is_late && trial != TRIAL_RATE)
            add_stage(c, trial, depth);
    }
}

/* Aim: drop a bad candidate early. Few runs come before many, and the trials with the problems
 * first. But an estimate of the rate costs more than the runs of its depth. */
static void list_stages(struct contest *c)
{
    c->stage_count = 0;
    add_stage(c, TRIAL_CHECK, DEPTH_SCREEN);
    add_stages_of_question(c, DEPTH_GLANCE);
    add_stages_of_question(c, DEPTH_SCREEN);
    c->screen_count = c->stage_count;
    add_other_stages(c, DEPTH_SCREEN);
    if (rates_are_among(c->search, c->aim.asked))
        add_stage(c, TRIAL_RATE, DEPTH_GLANCE);
    add_stages_of_question(c, DEPTH_SAMPLE);
    add_other_stages(c, DEPTH_SAMPLE);
    add_stage(c, TRIAL_RATE,
              rates_are_among(c->search, c->aim.asked) ? DEPTH_SAMPLE : DEPTH_SCREEN);
    c->sample_count = c->stage_count;
    add_stages_of_question(c, DEPTH_VERIFY);
    add_other_stages(c, DEPTH_VERIFY);
}

/* ---- Controls -------------------------------------------------------------------------------- */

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

static bool is_layout(const struct adjustment *adjustment)
{
    return adjustment->is_heavy && !adjustment->is_switch;
}

static bool fill_outlasting_controls(struct contest *c, struct candidate *candidate,
                                     struct stage stage)
{
    struct advice_search *search = c->search;
    for (const struct finding *f = search->findings; f < search->findings + search->finding_count;
         f++) {
        struct candidate *control;
        if (!outlasting_find_control(search, candidate, f, &control, c->failure))
            return false;
        if (control != NULL && f->trial == stage.trial
            && !(search_fill(search, control, stage.trial, stage.depth, c->failure)
                 && named_leader_fill(search, control, stage.trial, stage.depth, c->failure)))
            return false;
    }
    return true;
}

/* Without the user's protections, and with the candidate's members and longer timeout, because the
 * defaults might else not fail over, either. */
static struct candidate *defaults_for(struct advice_search *search,
                                      const struct candidate *candidate)
{
    struct candidate *defaults = search->reference;
    for (const struct adjustment *a = search->adjustments;
         a < search->adjustments + search->adjustment_count; a++) {
        const bool may_be_needed = is_layout(a) || (a->is_main && a->is_longer);
        if (a->fix.kind == FIX_WEAKENS || (may_be_needed && candidate_has_adjustment(candidate, a)))
            defaults = candidate_with(search, defaults, a);
    }
    return defaults;
}

/* A safety problem may look new only because the present settings, or the reference, have had too
 * few runs to show it. */
static bool confirm_new_problems(struct contest *c, struct candidate *candidate, unsigned trial)
{
    struct advice_search *search = c->search;
    bool is_unsafe = false;
    for (unsigned symptom = 0; symptom < search->bench.symptoms.count; symptom++)
        is_unsafe |= search->bench.symptoms.all[symptom].rank == RANK_SAFETY
                     && rule_is_new(search, candidate, trial, symptom);
    if (!is_unsafe)
        return true;
    if (candidate_has_depth(search->present, trial, DEPTH_SAMPLE)
        && search->trials[trial].role == ROLE_STANDARD
        && !search_fill(search, search->present, trial, DEPTH_VERIFY, c->failure))
        return false;
    if (!rule_lacks_failover(search, trial))
        return true;
    candidate->reference = defaults_for(search, candidate);
    return search_fill(search, candidate->reference, trial, DEPTH_SAMPLE, c->failure)
           && search_fill(search, candidate->reference, trial, DEPTH_VERIFY, c->failure);
}

/* ---- The best candidate ---------------------------------------------------------------------- */

/* Whether the candidate shortens a timeout that is already too short, or a rough estimate is above
 * the limit. The full estimate then comes first, because it probably saves the other stages. */
static bool is_likely_too_short(const struct contest *c, const struct candidate *candidate)
{
    const struct advice_search *search = c->search;
    if (candidate_has_depth(candidate, TRIAL_RATE, DEPTH_SAMPLE) || rates_are_spent(search))
        return false;
    if (candidate_shortens_timeout(search, candidate)
        && candidate_fails_rate(search, search->present))
        return true;
    const struct count look = rule_count(search, candidate, TRIAL_RATE, SYMPTOM_FALSE_FAILOVERS);
    return rates_are_among(search, c->aim.asked) && look.failing == 0
           && look.amount > search->bench.limit.per_day;
}

static bool advance(struct contest *c, struct entry *e)
{
    struct stage stage = {TRIAL_RATE, DEPTH_SAMPLE};
    if (e->stage == 0 || !is_likely_too_short(c, e->candidate))
        stage = c->stages[e->stage++];
    /* Aim: no advice shortens a timeout to one that fails. */
    if (stage.trial == TRIAL_RATE && candidate_must_pass(c->search, e->candidate))
        stage.depth = DEPTH_SAMPLE;
    else if (stage.trial == TRIAL_RATE && c->search->present->results[TRIAL_RATE][0] == NULL)
        stage.trial = TRIAL_CHECK; /* there is no rate to compare with */
    e->candidate->is_tried = true;
    e->candidate->is_unfinished = false;
    if (!search_fill(c->search, e->candidate, stage.trial, stage.depth, c->failure))
        return false;
    const bool good
        = e->candidate->is_refused
          || (fill_outlasting_controls(c, e->candidate, stage)
              && named_leader_fill(c->search, e->candidate, stage.trial, stage.depth, c->failure)
              && confirm_new_problems(c, e->candidate, stage.trial));
    e->score = rule_score(c->search, e->candidate, c->aim);
    return good;
}

static void add_entry(struct contest *c, struct candidate *candidate)
{
    for (size_t i = 0; i < c->entry_count; i++)
        if (c->entries[i].candidate == candidate)
            return;
    const struct entry e = {candidate, .score = rule_score(c->search, candidate, c->aim)};
    ARRAY_APPEND(NULL, c->entries, c->entry_count, e);
}

/* Of candidates with the same score, the earlier one wins. So the first one stays unless it is
 * beaten. */
static struct entry *leading_entry(const struct contest *c)
{
    struct entry *best = c->entries;
    for (struct entry *e = c->entries + 1; e < c->entries + c->entry_count; e++)
        if (score_is_better(&e->score, &best->score))
            best = e;
    return best;
}

static bool has_passed(const struct contest *c, const struct candidate *candidate, unsigned first,
                       unsigned end)
{
    for (unsigned i = first; i < end; i++)
        if (!candidate_has_depth(candidate, c->stages[i].trial, c->stages[i].depth))
            return false;
    return true;
}

/* Aim: the end of the budget does not lose the best candidate so far. Candidates that have passed
 * their first runs may use half of the reserve. */
static bool can_afford(const struct contest *c, const struct entry *e)
{
    const struct budget *budget = c->search->bench.budget;
    const unsigned end = e->stage < c->sample_count ? e->stage + 1 : c->stage_count;
    if (has_passed(c, e->candidate, e->stage, end))
        return true;
    if (e->stage < c->sample_count && c->stages[e->stage].trial == TRIAL_RATE)
        return !rates_are_spent(c->search);
    return budget->left > (e->stage < c->screen_count ? budget->kept : budget->kept / 2);
}

/* The first entry is the best candidate so far. It is never out, because it needs no change. */
static bool find_best(struct contest *c, struct candidate **best)
{
    struct advice_search *search = c->search;
    while (c->entries->stage < c->sample_count && *best != search->present)
        if (!advance(c, c->entries))
            return false;
    c->entries->score.is_out = false;
    for (struct entry *e = leading_entry(c); e != c->entries; e = leading_entry(c)) {
        progress_say(search->request.progress, "tried %s",
                     phrase_counted(search_candidates_tried(search), "change").text);
        if (!can_afford(c, e)) {
            search->bench.budget->untried |= 1u << PART_FIXES;
            e->score.is_out = e->candidate->is_unfinished = true;
        } else if (e->stage == c->sample_count) {
            *best = e->candidate;
            return true;
        } else if (!advance(c, e)) {
            return false;
        }
    }
    return true;
}

static bool is_allowed(const struct contest *c, const struct adjustment *adjustment)
{
    if (c->allowance.only_corrections)
        return adjustment->fix.corrects_bug;
    if (adjustment->is_for_storm && !c->allowance.storm_timeouts)
        return false;
    if (adjustment->range != NULL || c->aim.rounds_up)
        return adjustment->range != NULL && c->allowance.values;
    if (is_layout(adjustment))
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
            add_entry(c, candidate_with(search, candidate, a));
}

static void begin(struct contest *c, struct candidate *champion)
{
    c->entry_count = 0;
    add_entry(c, champion);
}

static bool improve(struct contest *c, struct candidate **best)
{
    for (const struct candidate *before = NULL; before != *best;) {
        before = *best;
        begin(c, *best);
        for (unsigned i = 0; i < before->adjustment_count && before->adjustment_count > 1; i++)
            add_entry(c, candidate_keeping(c->search, before, ~(1u << i)));
        add_successors(c, before, NULL);
        if (!find_best(c, best))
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
                add_entry(c, candidate_with(search, candidate, a));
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
    begin(c, *best);
    for (const struct adjustment *a = search->adjustments;
         a < search->adjustments + search->adjustment_count; a++) {
        const bool is_lowest = a->range != NULL && a->range != range;
        if (is_lowest && !a->is_longer && is_allowed(c, a))
            add_successors(c, candidate_with(search, before, a), is_shorter_main);
        if (is_lowest)
            range = a->range;
    }
    return find_best(c, best) && (*best == before || improve(c, best));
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
    list_stages(c);
    begin(c, *best);
    add_successors(c, candidate_keeping(c->search, before, adjustments_that(before, is_not_longer)),
                   is_switch);
    const bool good = find_best(c, best);
    c->aim.others = others;
    list_stages(c);
    return good && (*best == before || improve(c, best));
}

/* Aim: a margin is a larger value, and no reason for another switch. */
static bool round_up(struct contest *c, struct candidate **best)
{
    if (adjustments_that(*best, is_in_range) == 0)
        return true;
    c->aim.rounds_up = true;
    list_stages(c);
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
    list_stages(c);
    const bool good = improve(c, best);
    c->aim = aim;
    c->allowance = allowance;
    return good;
}

static bool try_pairs(struct contest *c, struct candidate **best)
{
    struct candidate *start = *best;
    const struct adjustment *back = way_back(c->search);
    begin(c, start);
    add_successors(c, start, NULL);
    /* Aim: spend no runs on an absurd timeout, which hides the effect of other adjustments. */
    if (back != NULL)
        add_successors(c, candidate_with(c->search, start, back), NULL);
    else if (!add_pairs(c, start))
        return false;
    add_dependent_pairs(c, back != NULL ? candidate_with(c->search, start, back) : start);
    if (!find_best(c, best) || (*best != start && !improve(c, best)) || !shorten_two(c, best))
        return false;
    return *best == start
           || (replace_timeouts(c, best) && round_up(c, best) && drop_unneeded(c, best));
}

static bool try_one_more(struct contest *c, struct candidate **best)
{
    struct advice_search *search = c->search;
    begin(c, *best);
    for (const struct adjustment *a = search->adjustments;
         a < search->adjustments + search->adjustment_count; a++) {
        if (!is_allowed(c, a) || fix_changes_share_keys(&a->fix.changes, &(*best)->changes))
            continue;
        struct candidate *candidate = candidate_with(search, *best, a);
        if (fix_changes_include(&candidate->changes, &(*best)->changes))
            add_entry(c, candidate);
    }
    return find_best(c, best);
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
        list_stages(c);
        good = strategy(c, best);
        struct entry winner = {*best, .stage = c->sample_count};
        while (good && *best != start && winner.stage < c->stage_count)
            good = advance(c, &winner);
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
