#include "analysis/adviser/contest.h"

#include "analysis/adviser/candidates.h"
#include "analysis/adviser/named_leader.h"
#include "analysis/adviser/outlasting.h"
#include "analysis/adviser/rates.h"
#include "analysis/base/array.h"

/* ---- Controls -------------------------------------------------------------------------------- */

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
        const bool may_be_needed = adjustment_is_layout(a) || (a->is_main && a->is_longer);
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

void contest_add(struct contest *c, struct candidate *candidate)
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
bool contest_find_best(struct contest *c, struct candidate **best)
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

void contest_begin(struct contest *c, struct candidate *champion)
{
    c->entry_count = 0;
    contest_add(c, champion);
}

bool contest_verify(struct contest *c, struct candidate *candidate)
{
    struct entry winner = {candidate, .stage = c->sample_count};
    while (winner.stage < c->stage_count)
        if (!advance(c, &winner))
            return false;
    return true;
}
