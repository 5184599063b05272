/* Why the neighbours of the choice lose: no smaller change will do, or none is worth it. */
#include "analysis/adviser/candidates.h"
#include "analysis/adviser/rule_parts.h"

#define LOSS_KEY(name, key) key,
const char *const loss_keys[] = {LOSSES(LOSS_KEY)};

/* Why a candidate loses against the choice, in the order in which score_is_better() asks. */
enum objection {
    OBJECTION_FORBIDDEN,
    OBJECTION_PROBLEM,
    OBJECTION_MARGIN,
    OBJECTION_WARNING,
    OBJECTION_SIDE_EFFECT,
    OBJECTION_TRACE, /* what rounds a value up */
    OBJECTION_NONE
};

static bool lacks_margin(const struct advice_search *search, const struct candidate *candidate,
                         unsigned trial, unsigned symptom)
{
    const struct margin margin = rule_margin(search, candidate);
    for (unsigned i = 0; i < margin.failure_count; i++)
        if (margin.failures[i].trial == trial && margin.failures[i].symptom == symptom)
            return true;
    return false;
}

static bool has_more_traces(const struct advice_search *search, const struct candidate *candidate,
                            unsigned trial, unsigned symptom)
{
    const struct count own = rule_count(search, candidate, trial, symptom);
    const struct count chosen = rule_count(search, search->choice, trial, symptom);
    const bool is_measured = trial >= TRIAL_WRITTEN && trial <= TRIAL_EXTENDED;
    if (!is_measured || chosen.runs == 0 || own.touched == 0)
        return false;
    /* One run is a counterexample. But if both have such runs, chance can make the difference. */
    return chosen.touched == 0 || is_clearly_more(own.touched, own, chosen.touched, chosen);
}

static enum objection objection_to(const struct advice_search *search,
                                   const struct candidate *candidate, unsigned trial,
                                   unsigned symptom)
{
    const enum rank rank = search->bench.symptoms.all[symptom].rank;
    if (rule_is_new(search, candidate, trial, symptom)
        && !rule_is_new(search, search->choice, trial, symptom)) {
        if (rule_is_forbidden(search, symptom))
            return OBJECTION_FORBIDDEN;
        return rank == RANK_DOWN ? OBJECTION_PROBLEM : OBJECTION_SIDE_EFFECT;
    }
    /* Only a new problem counts against a change that has nothing to fix. */
    if (search->choice == search->present)
        return OBJECTION_NONE;
    const uint64_t asked = rule_findings(search, STANDING_ASKED) & ~rule_set_aside(search);
    bool counts = trial == TRIAL_MEANWHILE && rule_counts_meanwhile(search, candidate, symptom);
    EACH_FINDING (f, search) {
        const bool is_asked = (asked & bit_of(search, f)) != 0;
        if (f->symptom != symptom || (f->trial != TRIAL_CHECK && !is_asked))
            continue;
        counts = true;
        const unsigned decisive
            = rule_only_postpones(search, candidate, f) ? TRIAL_COMPLETED : f->trial;
        if (decisive == trial
            && rule_grade(search, candidate, f, false)
                   > rule_grade(search, search->choice, f, false))
            return is_asked && trial != TRIAL_CHECK ? OBJECTION_PROBLEM : OBJECTION_WARNING;
    }
    if (lacks_margin(search, candidate, trial, symptom)
        && !lacks_margin(search, search->choice, trial, symptom))
        return OBJECTION_MARGIN;
    counts |= rank == RANK_ELECTIONS;
    return counts && has_more_traces(search, candidate, trial, symptom) ? OBJECTION_TRACE
                                                                        : OBJECTION_NONE;
}

/* Another value than the correction itself can replace the bug, too. */
static bool replaces_bug(const struct advice_search *search, const struct adjustment *adjustment)
{
    for (const struct adjustment *a = search->adjustments;
         a < search->adjustments + search->adjustment_count; a++)
        if (a->fix.corrects_bug
            && fix_changes_share_keys(&a->fix.changes, &adjustment->fix.changes))
            return true;
    return false;
}

static enum loss loss_of(const struct advice_search *search, const struct rival *r)
{
    const struct candidate *candidate = r->candidate;
    const bool keeps = search->choice == search->present,
               prefers = search->request.preferred != NULL;
    if (candidate->is_refused)
        return LOSS_INVALID;
    if (r->trial < TRIALS_MAX)
        return LOSS_TRIAL;
    if (r->adjustment != NULL && replaces_bug(search, r->adjustment))
        return LOSS_BUG;
    if (rule_leaves_range(search, candidate) && !rule_leaves_range(search, search->choice))
        return LOSS_RANGE;
    if (keeps && !prefers)
        return LOSS_UNASKED;
    if (candidate->is_unfinished)
        return LOSS_BUDGET;
    if (!candidate->is_tried)
        return LOSS_UNTRIED;
    if (keeps)
        return LOSS_SMALL_GAIN;
    if (prefers
        && rule_preferred_cost(search, candidate) > rule_preferred_cost(search, search->choice))
        return LOSS_PREFERRED;
    if (rule_adds_outage(search, candidate) && !rule_adds_outage(search, search->choice))
        return LOSS_DOWNTIME;
    return LOSS_SCORE;
}

/* The first objection decides, and within it the worst symptom. */
static struct rival judged(const struct advice_search *search, struct rival r)
{
    const struct symptom *symptoms = search->bench.symptoms.all;
    enum objection decisive = OBJECTION_NONE;
    r.trial = TRIALS_MAX;
    for (unsigned trial = 0; trial < search->trial_count; trial++)
        for (unsigned symptom = 0; symptom < search->bench.symptoms.count; symptom++) {
            const enum objection own = objection_to(search, r.candidate, trial, symptom);
            const bool is_worse
                = own == decisive && symptoms[symptom].rank < symptoms[r.symptom].rank;
            if (own == OBJECTION_NONE || (own >= decisive && !is_worse))
                continue;
            decisive = own;
            r.trial = trial;
            r.symptom = symptom;
        }
    r.loss = loss_of(search, &r);
    return r;
}

struct rival rule_rival(const struct advice_search *search, const struct candidate *candidate)
{
    return judged(search, (struct rival){.candidate = candidate});
}

unsigned rule_rivals(struct advice_search *search, struct rival rivals[RIVALS_MAX])
{
    const struct candidate *choice = search->choice;
    unsigned count = 0;
    for (unsigned i = 0; i < choice->adjustment_count; i++) {
        const struct adjustment *adjustment = choice->adjustments[i], *shorter = NULL;
        for (const struct adjustment *a = search->adjustments;
             adjustment->is_longer && a < search->adjustments + search->adjustment_count; a++)
            if (a->range == adjustment->range && a->is_longer && a->size < adjustment->size
                && (shorter == NULL || a->size > shorter->size))
                shorter = a;
        if (choice->adjustment_count > 1)
            rivals[count++]
                = judged(search, (struct rival){candidate_keeping(search, choice, ~(1u << i)),
                                                .adjustment = adjustment});
        if (shorter == NULL)
            continue;
        const struct rival smaller
            = judged(search, (struct rival){candidate_with(search, choice, shorter), adjustment,
                                            .instead = shorter});
        /* If a shorter value already fails, omitting the adjustment needs no trial. */
        if (choice->adjustment_count > 1 && rival_is_open(&rivals[count - 1])
            && smaller.loss == LOSS_TRIAL)
            count--;
        rivals[count++] = smaller;
    }
    if (search->undone != NULL) {
        rivals[count] = judged(search, (struct rival){search->undone, choice->adjustments[0],
                                                      .instead = search->undone->adjustments[0]});
        count += rivals[count].trial < TRIALS_MAX;
    }
    return count;
}
