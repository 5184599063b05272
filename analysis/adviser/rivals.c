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

static bool lacks_margin(const struct advice_table *t, const struct candidate *candidate,
                         unsigned column, unsigned symptom)
{
    const struct margin margin = rule_margin(t, candidate);
    for (unsigned i = 0; i < margin.failure_count; i++)
        if (margin.failures[i].column == column && margin.failures[i].symptom == symptom)
            return true;
    return false;
}

static bool has_more_traces(const struct advice_table *t, const struct candidate *candidate,
                            unsigned column, unsigned symptom)
{
    const struct count own = rule_count(t, candidate, column, symptom);
    const struct count chosen = rule_count(t, t->choice, column, symptom);
    const bool is_measured = column >= COLUMN_WRITTEN && column <= COLUMN_EXTENDED;
    if (!is_measured || chosen.runs == 0 || own.touched == 0)
        return false;
    /* One run is a counterexample. But if both have such runs, chance can make the difference. */
    return chosen.touched == 0 || is_clearly_more(own.touched, own, chosen.touched, chosen);
}

static enum objection objection_to(const struct advice_table *t, const struct candidate *candidate,
                                   unsigned column, unsigned symptom)
{
    const enum rank rank = t->bench.symptoms.all[symptom].rank;
    if (rule_is_new(t, candidate, column, symptom) && !rule_is_new(t, t->choice, column, symptom)) {
        if (rule_is_forbidden(t, symptom))
            return OBJECTION_FORBIDDEN;
        return rank == RANK_DOWN ? OBJECTION_PROBLEM : OBJECTION_SIDE_EFFECT;
    }
    /* Only a new problem counts against a change that has nothing to fix. */
    if (t->choice == t->present)
        return OBJECTION_NONE;
    const uint64_t asked = rule_findings(t, STANDING_ASKED) & ~rule_set_aside(t);
    bool counts = column == COLUMN_MEANWHILE && rule_counts_meanwhile(t, candidate, symptom);
    EACH_FINDING (f, t) {
        const bool is_asked = (asked & bit_of(t, f)) != 0;
        if (f->symptom != symptom || (f->column != COLUMN_CHECK && !is_asked))
            continue;
        counts = true;
        const unsigned trial = rule_only_postpones(t, candidate, f) ? COLUMN_COMPLETED : f->column;
        if (trial == column
            && rule_grade(t, candidate, f, false) > rule_grade(t, t->choice, f, false))
            return is_asked && column != COLUMN_CHECK ? OBJECTION_PROBLEM : OBJECTION_WARNING;
    }
    if (lacks_margin(t, candidate, column, symptom) && !lacks_margin(t, t->choice, column, symptom))
        return OBJECTION_MARGIN;
    counts |= rank == RANK_ELECTIONS;
    return counts && has_more_traces(t, candidate, column, symptom) ? OBJECTION_TRACE
                                                                    : OBJECTION_NONE;
}

/* Another value than the correction itself can replace the bug, too. */
static bool replaces_bug(const struct advice_table *t, const struct adjustment *adjustment)
{
    for (const struct adjustment *a = t->adjustments; a < t->adjustments + t->adjustment_count; a++)
        if (a->fix.corrects_bug
            && fix_changes_share_keys(&a->fix.changes, &adjustment->fix.changes))
            return true;
    return false;
}

static enum loss loss_of(const struct advice_table *t, const struct rival *r)
{
    const struct candidate *candidate = r->candidate;
    const bool keeps = t->choice == t->present, prefers = t->request.preferred != NULL;
    if (candidate->is_refused)
        return LOSS_INVALID;
    if (r->column < COLUMNS_MAX)
        return LOSS_TRIAL;
    if (r->adjustment != NULL && replaces_bug(t, r->adjustment))
        return LOSS_BUG;
    if (rule_leaves_range(t, candidate) && !rule_leaves_range(t, t->choice))
        return LOSS_RANGE;
    if (keeps && !prefers)
        return LOSS_UNASKED;
    if (candidate->is_unfinished)
        return LOSS_BUDGET;
    if (!candidate->is_tried)
        return LOSS_UNTRIED;
    if (keeps)
        return LOSS_SMALL_GAIN;
    if (prefers && rule_preferred_cost(t, candidate) > rule_preferred_cost(t, t->choice))
        return LOSS_PREFERRED;
    if (rule_adds_outage(t, candidate) && !rule_adds_outage(t, t->choice))
        return LOSS_DOWNTIME;
    return LOSS_SCORE;
}

/* The first objection decides, and within it the worst symptom. */
static struct rival judged(const struct advice_table *t, struct rival r)
{
    const struct symptom *symptoms = t->bench.symptoms.all;
    enum objection decisive = OBJECTION_NONE;
    r.column = COLUMNS_MAX;
    for (unsigned column = 0; column < t->column_count; column++)
        for (unsigned symptom = 0; symptom < t->bench.symptoms.count; symptom++) {
            const enum objection own = objection_to(t, r.candidate, column, symptom);
            const bool is_worse
                = own == decisive && symptoms[symptom].rank < symptoms[r.symptom].rank;
            if (own == OBJECTION_NONE || (own >= decisive && !is_worse))
                continue;
            decisive = own;
            r.column = column;
            r.symptom = symptom;
        }
    r.loss = loss_of(t, &r);
    return r;
}

struct rival rule_rival(const struct advice_table *t, const struct candidate *candidate)
{
    return judged(t, (struct rival){.candidate = candidate});
}

unsigned rule_rivals(struct advice_table *t, struct rival rivals[RIVALS_MAX])
{
    const struct candidate *choice = t->choice;
    unsigned count = 0;
    for (unsigned i = 0; i < choice->adjustment_count; i++) {
        const struct adjustment *adjustment = choice->adjustments[i], *shorter = NULL;
        for (const struct adjustment *a = t->adjustments;
             adjustment->is_longer && a < t->adjustments + t->adjustment_count; a++)
            if (a->range == adjustment->range && a->is_longer && a->size < adjustment->size
                && (shorter == NULL || a->size > shorter->size))
                shorter = a;
        if (choice->adjustment_count > 1)
            rivals[count++] = judged(t, (struct rival){candidate_keeping(t, choice, ~(1u << i)),
                                                       .adjustment = adjustment});
        if (shorter == NULL)
            continue;
        const struct rival smaller = judged(
            t, (struct rival){candidate_with(t, choice, shorter), adjustment, .instead = shorter});
        /* If a shorter value already fails, omitting the adjustment needs no trial. */
        if (choice->adjustment_count > 1 && rival_is_open(&rivals[count - 1])
            && smaller.loss == LOSS_TRIAL)
            count--;
        rivals[count++] = smaller;
    }
    if (t->undone != NULL) {
        rivals[count] = judged(t, (struct rival){t->undone, choice->adjustments[0],
                                                 .instead = t->undone->adjustments[0]});
        count += rivals[count].column < COLUMNS_MAX;
    }
    return count;
}
