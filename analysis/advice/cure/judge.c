#include "analysis/advice/cure/judge.h"

/* A later step of the search knows more, so its evidence comes first. */
static bool is_normal(const struct cures *cures)
{
    const struct cure_evidence *e = &cures->evidence;
    if (e->year_has_problem || e->has_costly_defect)
        return false;
    if (e->is_one_long_hiccup)
        return true;
    if (e->defaults != DEFAULTS_NOT_COMPARED)
        return e->defaults == DEFAULTS_ALIKE;
    const bool is_intolerable
        = cures->request.subject == SUBJECT_TRIAL && cures->request.tolerance == TOLERANCE_NEVER;
    return !is_intolerable && !e->has_abnormal_harm;
}

enum cure_ruling cures_ruling_by_candidates(const struct cures *cures)
{
    const struct cure_verdict *best = cures->count > 0 ? &cures->list[0]->verdict : NULL;
    const enum cure_ruling ruling = cure_rule(&cures->present->impact, &cures->weights, best);
    return ruling == CURE_KEEP && best == NULL && !is_normal(cures) ? CURE_NO_CURE : ruling;
}

static enum cure_ruling ruling_of(const struct cures *cures)
{
    if (cures->doubt != DOUBT_NONE)
        return CURE_CANNOT_TELL;
    return cures->evidence.has_tried_candidates ? cures_ruling_by_candidates(cures) : CURE_KEEP;
}

void cures_judge(struct cures *cures)
{
    cures->is_normal = is_normal(cures);
    cures->ruling = ruling_of(cures);
}
