/* Decides what the results of a search mean. It runs nothing, and writes no text. */
#include "analysis/operate/advice/fix/measure.h"

/* Evidence from a later step of the search overrides earlier evidence. */
static bool is_normal(const struct fix_search *search)
{
    const struct fix_evidence *e = &search->evidence;
    if (e->year_has_problem || e->has_costly_defect)
        return false;
    if (e->is_one_long_stall)
        return true;
    if (e->defaults != DEFAULTS_NOT_COMPARED)
        return e->defaults == DEFAULTS_ALIKE;
    const bool is_intolerable
        = search->request.subject == SUBJECT_TRIAL && search->request.acceptance == ACCEPT_NEVER;
    return !is_intolerable && !e->has_abnormal_problem;
}

enum fix_verdict verdict_by_candidates(const struct fix_search *search)
{
    const struct evaluation *best = search->count > 0 ? &search->list[0]->evaluation : NULL;
    const enum fix_verdict verdict
        = fix_verdict_of(&search->present->impact, &search->weights, best);
    return verdict == FIX_KEEP && best == NULL && !is_normal(search) ? FIX_NO_FIX : verdict;
}

void fix_search_decide(struct fix_search *search)
{
    search->is_normal = is_normal(search);
    if (search->uncertainty != UNCERTAINTY_NONE)
        search->verdict = FIX_CANNOT_TELL;
    else
        search->verdict
            = search->evidence.has_tried_candidates ? verdict_by_candidates(search) : FIX_KEEP;
}
