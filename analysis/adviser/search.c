#include "analysis/adviser/search.h"

#include <stdlib.h>

#include "analysis/adviser/candidates.h"
#include "analysis/adviser/named_leader.h"
#include "analysis/adviser/outlasting.h"
#include "analysis/adviser/rates.h"
#include "analysis/base/array.h"
#include "sim/assert.h"

#define STAGES_MAX (4 * COLUMNS_MAX)

struct stage {
    unsigned column;
    enum depth depth;
};

struct entry {
    struct candidate *candidate;
    struct candidate_score score;
    unsigned stage; /* the next one */
};

struct search {
    struct advice_table *table;
    struct aim aim;
    struct allowance allowance;
    struct stage stages[STAGES_MAX];
    unsigned stage_count;
    unsigned screen_count; /* the stages that screen a candidate in the columns with the problems */
    unsigned sample_count; /* those by which candidates are compared; the rest verify the winner */
    struct entry *entries; /* owned */
    size_t entry_count;
    struct failure *failure;
};

/* ---- Stages ---------------------------------------------------------------------------------- */

static void add_stage(struct search *s, unsigned column, enum depth depth)
{
    if (depth == DEPTH_GLANCE && column > COLUMN_MEANWHILE)
        depth = DEPTH_SCREEN;
    for (unsigned i = 0; i < s->stage_count; i++)
        if (s->stages[i].column == column
            && (s->stages[i].depth == depth || column == COLUMN_CHECK))
            return;
    sim_assert(s->stage_count < STAGES_MAX);
    s->stages[s->stage_count++] = (struct stage){column, depth};
}

static void add_stages_of(struct search *s, uint64_t findings, enum depth depth)
{
    for (unsigned i = 0; i < s->table->finding_count; i++)
        if ((findings & FINDING_BIT(i)) != 0 && s->table->findings[i].column != COLUMN_RATE)
            add_stage(s, s->table->findings[i].column, depth);
}

static void add_stages_of_question(struct search *s, enum depth depth)
{
    const struct advice_table *t = s->table;
    add_stages_of(s, s->aim.others, depth);
    add_stages_of(s, s->aim.asked, depth);
    if (t->request.preferred != NULL)
        add_stage(s, t->preferred_column, depth);
    const bool runs_differ = has_any_fault(t->bench.scenario) || t->bench.symptoms.goals.count > 0
                             || candidate_has_depth(t->present, COLUMN_LONGER, DEPTH_SCREEN)
                             || candidate_has_depth(t->present, COLUMN_WRITTEN, DEPTH_VERIFY);
    if (depth < DEPTH_VERIFY || runs_differ)
        add_stage(s, COLUMN_WRITTEN, depth);
    const bool needs_margin = s->aim.needs_margin || depth == DEPTH_VERIFY;
    for (unsigned column = COLUMN_LONGER; needs_margin && column <= COLUMN_MEANWHILE; column++)
        if (candidate_has_depth(t->present, column, DEPTH_SCREEN))
            add_stage(s, column, depth == DEPTH_VERIFY ? DEPTH_SAMPLE : depth);
    if (needs_margin && depth >= DEPTH_SAMPLE && rule_worst_problem(t) != NULL)
        add_stage(s, COLUMN_EXTENDED, depth);
    if (depth >= DEPTH_SAMPLE)
        add_stage(s, COLUMN_COMPLETED, depth);
}

/* Each other column gets as many runs as the present settings needed there. */
static void add_other_stages(struct search *s, enum depth depth)
{
    const struct advice_table *t = s->table;
    for (unsigned column = 0; column < t->column_count; column++) {
        const bool is_needed
            = depth < DEPTH_VERIFY || column == COLUMN_CRASH || t->columns[column].role == ROLE_OWN;
        const bool is_known = candidate_has_depth(t->present, column, depth)
                              || candidate_has_depth(t->reference, column, depth);
        if (is_needed && is_known && t->columns[column].role != ROLE_EVIDENCE
            && !t->columns[column].is_late && column != COLUMN_RATE)
            add_stage(s, column, depth);
    }
}

/* Aim: drop a bad candidate early. Few runs come before many, and the columns with the problems
 * first. But an estimate of the rate costs more than the runs of its depth. */
static void list_stages(struct search *s)
{
    s->stage_count = 0;
    add_stage(s, COLUMN_CHECK, DEPTH_SCREEN);
    add_stages_of_question(s, DEPTH_GLANCE);
    add_stages_of_question(s, DEPTH_SCREEN);
    s->screen_count = s->stage_count;
    add_other_stages(s, DEPTH_SCREEN);
    if (rates_are_among(s->table, s->aim.asked))
        add_stage(s, COLUMN_RATE, DEPTH_GLANCE);
    add_stages_of_question(s, DEPTH_SAMPLE);
    add_other_stages(s, DEPTH_SAMPLE);
    add_stage(s, COLUMN_RATE,
              rates_are_among(s->table, s->aim.asked) ? DEPTH_SAMPLE : DEPTH_SCREEN);
    s->sample_count = s->stage_count;
    add_stages_of_question(s, DEPTH_VERIFY);
    add_other_stages(s, DEPTH_VERIFY);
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

static bool fill_outlasting_controls(struct search *s, struct candidate *candidate,
                                     struct stage stage)
{
    struct advice_table *t = s->table;
    for (const struct finding *f = t->findings; f < t->findings + t->finding_count; f++) {
        struct candidate *control;
        if (!outlasting_find_control(t, candidate, f, &control, s->failure))
            return false;
        if (control != NULL && f->column == stage.column
            && !(table_fill(t, control, stage.column, stage.depth, s->failure)
                 && named_leader_fill(t, control, stage.column, stage.depth, s->failure)))
            return false;
    }
    return true;
}

/* Without the user's protections, and with the candidate's members and longer timeout, because the
 * defaults might else not fail over, either. */
static struct candidate *defaults_for(struct advice_table *t, const struct candidate *candidate)
{
    struct candidate *defaults = t->reference;
    for (const struct adjustment *a = t->adjustments; a < t->adjustments + t->adjustment_count;
         a++) {
        const bool may_be_needed = is_layout(a) || (a->is_main && a->is_longer);
        if (a->fix.kind == FIX_WEAKENS || (may_be_needed && candidate_has_adjustment(candidate, a)))
            defaults = candidate_with(t, defaults, a);
    }
    return defaults;
}

/* A safety problem may look new only because the present settings, or the reference, have had too
 * few runs to show it. */
static bool confirm_new_problems(struct search *s, struct candidate *candidate, unsigned column)
{
    struct advice_table *t = s->table;
    bool is_unsafe = false;
    for (unsigned symptom = 0; symptom < t->bench.symptoms.count; symptom++)
        is_unsafe |= t->bench.symptoms.all[symptom].rank == RANK_SAFETY
                     && rule_is_new(t, candidate, column, symptom);
    if (!is_unsafe)
        return true;
    if (candidate_has_depth(t->present, column, DEPTH_SAMPLE)
        && t->columns[column].role == ROLE_STANDARD
        && !table_fill(t, t->present, column, DEPTH_VERIFY, s->failure))
        return false;
    if (!rule_lacks_failover(t, column))
        return true;
    candidate->reference = defaults_for(t, candidate);
    return table_fill(t, candidate->reference, column, DEPTH_SAMPLE, s->failure)
           && table_fill(t, candidate->reference, column, DEPTH_VERIFY, s->failure);
}

/* ---- The best candidate ---------------------------------------------------------------------- */

/* Whether the candidate shortens a timeout that is already too short, or a rough estimate is above
 * the limit. The full estimate then comes first, because it probably saves the other stages. */
static bool is_likely_too_short(const struct search *s, const struct candidate *candidate)
{
    const struct advice_table *t = s->table;
    if (candidate_has_depth(candidate, COLUMN_RATE, DEPTH_SAMPLE) || rates_are_spent(t))
        return false;
    if (candidate_shortens_timeout(t, candidate) && candidate_fails_rate(t, t->present))
        return true;
    const struct count look = rule_count(t, candidate, COLUMN_RATE, SYMPTOM_FALSE_FAILOVERS);
    return rates_are_among(t, s->aim.asked) && look.failing == 0
           && look.amount > t->bench.limit.per_day;
}

static bool advance(struct search *s, struct entry *e)
{
    struct stage stage = {COLUMN_RATE, DEPTH_SAMPLE};
    if (e->stage == 0 || !is_likely_too_short(s, e->candidate))
        stage = s->stages[e->stage++];
    /* Aim: no advice shortens a timeout to one that fails. */
    if (stage.column == COLUMN_RATE && candidate_must_pass(s->table, e->candidate))
        stage.depth = DEPTH_SAMPLE;
    else if (stage.column == COLUMN_RATE && s->table->present->cells[COLUMN_RATE][0] == NULL)
        stage.column = COLUMN_CHECK; /* there is no rate to compare with */
    e->candidate->is_tried = true;
    e->candidate->is_unfinished = false;
    if (!table_fill(s->table, e->candidate, stage.column, stage.depth, s->failure))
        return false;
    const bool good
        = e->candidate->is_refused
          || (fill_outlasting_controls(s, e->candidate, stage)
              && named_leader_fill(s->table, e->candidate, stage.column, stage.depth, s->failure)
              && confirm_new_problems(s, e->candidate, stage.column));
    e->score = rule_score(s->table, e->candidate, s->aim);
    return good;
}

static void add_entry(struct search *s, struct candidate *candidate)
{
    for (size_t i = 0; i < s->entry_count; i++)
        if (s->entries[i].candidate == candidate)
            return;
    const struct entry e = {candidate, .score = rule_score(s->table, candidate, s->aim)};
    ARRAY_APPEND(NULL, s->entries, s->entry_count, e);
}

/* Of candidates with the same score, the earlier one wins. So the first one stays unless it is
 * beaten. */
static struct entry *leading_entry(const struct search *s)
{
    struct entry *best = s->entries;
    for (struct entry *e = s->entries + 1; e < s->entries + s->entry_count; e++)
        if (score_is_better(&e->score, &best->score))
            best = e;
    return best;
}

static bool has_passed(const struct search *s, const struct candidate *candidate, unsigned first,
                       unsigned end)
{
    for (unsigned i = first; i < end; i++)
        if (!candidate_has_depth(candidate, s->stages[i].column, s->stages[i].depth))
            return false;
    return true;
}

/* Aim: the end of the budget does not lose the best candidate so far. Candidates that have passed
 * their first runs may use half of the reserve. */
static bool can_afford(const struct search *s, const struct entry *e)
{
    const struct budget *budget = s->table->bench.budget;
    const unsigned end = e->stage < s->sample_count ? e->stage + 1 : s->stage_count;
    if (has_passed(s, e->candidate, e->stage, end))
        return true;
    if (e->stage < s->sample_count && s->stages[e->stage].column == COLUMN_RATE)
        return !rates_are_spent(s->table);
    return budget->left > (e->stage < s->screen_count ? budget->kept : budget->kept / 2);
}

/* The first entry is the best candidate so far. It is never out, because it needs no change. */
static bool find_best(struct search *s, struct candidate **best)
{
    struct advice_table *t = s->table;
    while (s->entries->stage < s->sample_count && *best != t->present)
        if (!advance(s, s->entries))
            return false;
    s->entries->score.is_out = false;
    for (struct entry *e = leading_entry(s); e != s->entries; e = leading_entry(s)) {
        progress_say(t->request.progress, "tried %s",
                     phrase_counted(table_candidates_tried(t), "change").text);
        if (!can_afford(s, e)) {
            t->bench.budget->untried |= 1u << PART_FIXES;
            e->score.is_out = e->candidate->is_unfinished = true;
        } else if (e->stage == s->sample_count) {
            *best = e->candidate;
            return true;
        } else if (!advance(s, e)) {
            return false;
        }
    }
    return true;
}

static bool is_allowed(const struct search *s, const struct adjustment *adjustment)
{
    if (s->allowance.only_corrections)
        return adjustment->fix.corrects_bug;
    if (adjustment->is_for_storm && !s->allowance.storm_timeouts)
        return false;
    if (adjustment->range != NULL || s->aim.rounds_up)
        return adjustment->range != NULL && s->allowance.values;
    if (is_layout(adjustment))
        return s->allowance.layouts;
    return !adjustment->is_heavy || s->allowance.weakens;
}

static void add_successors(struct search *s, const struct candidate *candidate,
                           bool (*holds)(const struct adjustment *adjustment))
{
    struct advice_table *t = s->table;
    for (const struct adjustment *a = t->adjustments; a < t->adjustments + t->adjustment_count; a++)
        if (is_allowed(s, a) && (holds == NULL || holds(a)))
            add_entry(s, candidate_with(t, candidate, a));
}

static void begin(struct search *s, struct candidate *champion)
{
    s->entry_count = 0;
    add_entry(s, champion);
}

static bool improve(struct search *s, struct candidate **best)
{
    for (const struct candidate *before = NULL; before != *best;) {
        before = *best;
        begin(s, *best);
        for (unsigned i = 0; i < before->adjustment_count && before->adjustment_count > 1; i++)
            add_entry(s, candidate_keeping(s->table, before, ~(1u << i)));
        add_successors(s, before, NULL);
        if (!find_best(s, best))
            return false;
    }
    return true;
}

/* Aim: an adjustment that changes no run is not worth pairing. */
static bool find_effect(struct search *s, struct candidate *candidate, bool *has_effect)
{
    struct advice_table *t = s->table;
    uint64_t own_findings = 0;
    for (unsigned i = 0; i < t->finding_count; i++)
        own_findings |= rule_is_own(t, &t->findings[i]) ? s->aim.asked & FINDING_BIT(i) : 0;
    const uint64_t question = own_findings != 0 ? own_findings : s->aim.asked;
    *has_effect = false;
    for (unsigned i = 0; i < t->finding_count && !*has_effect; i++) {
        const struct finding *f = &t->findings[i];
        const enum depth depth = f->column == COLUMN_RATE ? DEPTH_GLANCE : DEPTH_SCREEN;
        const bool is_affordable
            = candidate_has_depth(candidate, f->column, depth) || !budget_is_spent(t->bench.budget);
        if ((question & FINDING_BIT(i)) == 0 || !is_affordable)
            continue;
        if (!table_fill(t, candidate, f->column, depth, s->failure))
            return false;
        const struct cell *own = candidate->cells[f->column][0],
                          *now = t->present->cells[f->column][0];
        *has_effect
            = !candidate->is_refused
              && (own->digest != now->digest || rule_grade(t, candidate, f, false) < GRADE_REMAINS);
    }
    return true;
}

/* The other values are fine tuning, which improve() adds afterwards. */
static bool is_worth_pairing(const struct adjustment *adjustment)
{
    return adjustment->range == NULL || adjustment->is_main || adjustment->is_default;
}

/* Aim: settings that do not fail over need no guard, but their repair may. */
static bool may_guard_repair(const struct advice_table *t, const struct adjustment *adjustment)
{
    return fix_changes_value(&adjustment->fix.changes, "workload.guard") != NULL
           && rule_lacks_failover(t, COLUMN_CRASH);
}

static bool add_pairs(struct search *s, const struct candidate *start)
{
    struct advice_table *t = s->table;
    for (const struct adjustment *a = t->adjustments; a < t->adjustments + t->adjustment_count;
         a++) {
        const bool is_first = a->range == NULL || a->is_default;
        if (!is_first || !is_allowed(s, a))
            continue;
        bool has_effect = may_guard_repair(t, a);
        if (!has_effect && !find_effect(s, candidate_with(t, start, a), &has_effect))
            return false;
        if (has_effect)
            add_successors(s, candidate_with(t, start, a), is_worth_pairing);
    }
    return true;
}

/* Aim: a fix can need another adjustment, as fencing needs tokens that survive a restart. So it is
 * tried after each adjustment that changes it, even if neither has an effect alone. */
static void add_dependent_pairs(struct search *s, const struct candidate *start)
{
    struct advice_table *t = s->table;
    const struct adjustment *end = t->adjustments + t->adjustment_count;
    for (const struct adjustment *a = t->adjustments; a < end; a++) {
        if (a->fix.recipe == RECIPE_NONE || !is_allowed(s, a))
            continue;
        for (const struct adjustment *first = t->adjustments; first < end; first++) {
            if (!is_allowed(s, first) || !is_worth_pairing(first))
                continue;
            const struct candidate *candidate = candidate_with(t, start, first);
            if (candidate_changes_fix(t, candidate, a))
                add_entry(s, candidate_with(t, candidate, a));
        }
    }
}

static bool is_shorter_main(const struct adjustment *adjustment)
{
    return adjustment->is_main && !adjustment->is_longer;
}

static bool leaves_problems(const struct search *s, const struct candidate *candidate)
{
    const struct candidate_score score = rule_score(s->table, candidate, s->aim);
    for (enum rank rank = 0; rank < RANK_COUNT; rank++)
        if (score.asked[rank] > 0)
            return true;
    return false;
}

/* Aim: a failover can be the sum of two waits, of which neither alone can meet a goal. Tries the
 * lowest value of each other range with the shorter timeouts; improve() then raises it again. */
static bool shorten_two(struct search *s, struct candidate **best)
{
    struct advice_table *t = s->table;
    const struct candidate *before = *best;
    const struct value_range *range = t->bench.ranges.all;
    if (!t->reach.is_short || !leaves_problems(s, before))
        return true;
    begin(s, *best);
    for (const struct adjustment *a = t->adjustments; a < t->adjustments + t->adjustment_count;
         a++) {
        const bool is_lowest = a->range != NULL && a->range != range;
        if (is_lowest && !a->is_longer && is_allowed(s, a))
            add_successors(s, candidate_with(t, before, a), is_shorter_main);
        if (is_lowest)
            range = a->range;
    }
    return find_best(s, best) && (*best == before || improve(s, best));
}

/* The adjustment from an absurd timeout to the usual one, which is the first in its range; or
 * NULL. */
static const struct adjustment *way_back(const struct advice_table *t)
{
    const struct value_ranges *l = &t->bench.ranges;
    const bool is_own_setting = l->count > 0 && l->all[0].setting.present.min > 0; /* not derived */
    if (!is_own_setting || l->is_limited || !value_ranges_is_absurd(l, l->all[0].present))
        return NULL;
    for (const struct adjustment *a = t->adjustments; a < t->adjustments + t->adjustment_count; a++)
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
static bool replace_timeouts(struct search *s, struct candidate **best)
{
    const struct candidate *before = *best;
    const uint64_t others = s->aim.others, hidden = rule_hidden_by(s->table, before);
    if (hidden == 0)
        return true;
    s->aim.others |= hidden;
    list_stages(s);
    begin(s, *best);
    add_successors(s, candidate_keeping(s->table, before, adjustments_that(before, is_not_longer)),
                   is_switch);
    const bool good = find_best(s, best);
    s->aim.others = others;
    list_stages(s);
    return good && (*best == before || improve(s, best));
}

/* Aim: a margin is a larger value, and no reason for another switch. */
static bool round_up(struct search *s, struct candidate **best)
{
    if (adjustments_that(*best, is_in_range) == 0)
        return true;
    s->aim.rounds_up = true;
    list_stages(s);
    const bool good = improve(s, best);
    s->aim.rounds_up = false;
    return good;
}

/* Aim: each adjustment is needed for the question, or for the outage of its storm. Other problems
 * only decide between fixes. */
static bool drop_unneeded(struct search *s, struct candidate **best)
{
    const uint64_t of_storm = s->aim.others & rule_findings(s->table, STANDING_ASKED);
    if (s->aim.others == of_storm || (*best)->adjustment_count < 2)
        return true;
    const struct aim aim = s->aim;
    const struct allowance allowance = s->allowance;
    s->aim.others = of_storm;
    s->aim.rounds_up = true; /* keeps the margin, and adds no switch */
    s->allowance.values = false;
    list_stages(s);
    const bool good = improve(s, best);
    s->aim = aim;
    s->allowance = allowance;
    return good;
}

static bool try_pairs(struct search *s, struct candidate **best)
{
    struct candidate *start = *best;
    const struct adjustment *back = way_back(s->table);
    begin(s, start);
    add_successors(s, start, NULL);
    /* Aim: spend no runs on an absurd timeout, which hides the effect of other adjustments. */
    if (back != NULL)
        add_successors(s, candidate_with(s->table, start, back), NULL);
    else if (!add_pairs(s, start))
        return false;
    add_dependent_pairs(s, back != NULL ? candidate_with(s->table, start, back) : start);
    if (!find_best(s, best) || (*best != start && !improve(s, best)) || !shorten_two(s, best))
        return false;
    return *best == start
           || (replace_timeouts(s, best) && round_up(s, best) && drop_unneeded(s, best));
}

static bool try_one_more(struct search *s, struct candidate **best)
{
    struct advice_table *t = s->table;
    begin(s, *best);
    for (const struct adjustment *a = t->adjustments; a < t->adjustments + t->adjustment_count;
         a++) {
        if (!is_allowed(s, a) || fix_changes_share_keys(&a->fix.changes, &(*best)->changes))
            continue;
        struct candidate *candidate = candidate_with(t, *best, a);
        if (fix_changes_include(&candidate->changes, &(*best)->changes))
            add_entry(s, candidate);
    }
    return find_best(s, best);
}

/* What the fresh seeds show can make another candidate the best, so the strategy then begins again.
 * It repeats no run. */
static bool search_with(bool (*strategy)(struct search *s, struct candidate **best),
                        struct search *s, struct candidate **best)
{
    struct candidate *start = *best, *verified;
    bool good = true;
    do {
        verified = *best;
        *best = start;
        list_stages(s);
        good = strategy(s, best);
        struct entry winner = {*best, .stage = s->sample_count};
        while (good && *best != start && winner.stage < s->stage_count)
            good = advance(s, &winner);
    } while (good && *best != start && *best != verified);
    free(s->entries);
    return good;
}

bool search_pairs(struct advice_table *t, struct aim aim, struct allowance allowance,
                  struct candidate **best, struct failure *failure)
{
    return search_with(try_pairs, &(struct search){t, aim, allowance, .failure = failure}, best);
}

bool search_steps(struct advice_table *t, struct aim aim, struct allowance allowance,
                  struct candidate **best, struct failure *failure)
{
    return search_with(improve, &(struct search){t, aim, allowance, .failure = failure}, best);
}

bool search_one_more(struct advice_table *t, struct aim aim, struct allowance allowance,
                     struct candidate **best, struct failure *failure)
{
    return search_with(try_one_more, &(struct search){t, aim, allowance, .failure = failure}, best);
}
