#include "analysis/advice/cure/cure.h"

#include <math.h>

#include "analysis/advice/cure/judge.h"
#include "analysis/advice/cure/layouts.h"
#include "analysis/advice/cure/measure.h"
#include "analysis/advice/cure/resemblance.h"
#include "analysis/base/builder.h"

#define MARGIN 1.5      /* the next fault may last so many times as long */
#define STORM_CHANGES 4 /* in a run */
#define SLOW_FAILOVER 5 /* times that of the defaults, beyond what a longer timeout explains */

struct search {
    struct cures *cures;
    struct tune_point steps[CURE_STEPS_MAX]; /* ever longer timeouts */
    unsigned step_count;
    struct cure *best;  /* so far, also if it helps only a little; or NULL */
    bool skips_waiting; /* candidates with longer timeouts come later */
    struct failure *failure;
};

/* ---- Candidates ------------------------------------------------------------------------------ */

static bool is_complete(const struct cure *c, enum rating rating)
{
    return c != NULL && c->verdict.rating >= rating && c->verdict.is_whole;
}

/* One candidate whose runs are too long must not end the search. */
static bool examine(struct search *s, struct cure *c)
{
    struct cures *cures = s->cures;
    const bool good = (c->is_too_costly || cure_check_cost(cures, c, s->failure))
                      && (c->is_too_costly || cure_examine(cures, c, true, s->failure));
    if (!good) {
        if (!budget_forgive(cures->budget, PART_CURES, false, s->failure))
            return false;
        c->is_too_costly = cures->spent = true;
    }
    /* A setting that only makes the problem smaller has not caused it. */
    const bool only_softens = !cures->is_normal && cure_culprits(c) != NULL && !c->verdict.is_whole
                              && c->verdict.left > CURE_EQUAL;
    /* A partial fix does not justify weaker safety: the next `tune` would advise to undo it. */
    const bool sells_safety = cure_weakens(c) && c->verdict.left > CURE_EQUAL;
    if (c->is_too_costly || retests_refute(&c->last))
        c->verdict = (struct cure_verdict){RATING_NOTHING, .left = 1};
    else if ((only_softens || sells_safety) && c->verdict.rating > RATING_NOTHING)
        c->verdict.rating = RATING_NOTHING;
    return true;
}

/* *tried is NULL if the candidate cannot be had. */
static bool try(struct search *s, const struct cure *base, const struct remedy *remedy,
                const struct tune_point *point, struct cure **tried)
{
    struct cures *cures = s->cures;
    struct cure *c = NULL;
    const bool is_spent = cures->events >= cures->request.budget || budget_is_spent(cures->budget);
    *tried = NULL;
    cures->spent |= is_spent;
    if (!is_spent && !cure_make(cures, base, remedy, point, &c, s->failure))
        return false;
    const bool is_candidate = c != NULL && c != cures->present && cure_is_sensible(cures, c);
    if (!is_candidate || (s->skips_waiting && c->waits))
        return true;
    progress_say(cures->request.progress, "trying %.60s", c->changes.list[0].key);
    if (!examine(s, c))
        return false;
    if (cure_grows(c)) {
        if (cures->note == NULL && c->verdict.rating == RATING_CURE)
            cures->note = c;
    } else if (c->verdict.rating >= RATING_LITTLE
               && (s->best == NULL || cure_is_better(&c->verdict, &s->best->verdict))) {
        s->best = c;
    }
    *tried = c;
    return true;
}

/* With `goes_on`, the other cures are wanted, too. */
static bool try_remedies(struct search *s, const struct cure *base, enum remedy_kind kind,
                         bool goes_on)
{
    const struct cures *cures = s->cures;
    const uint32_t problems = impact_problems(&cures->present->impact, &cures->weights);
    for (const struct remedy *r = cures->remedies.first; r != NULL; r = r->next) {
        const bool done
            = kind == REMEDY_GROWS ? cures->note != NULL : is_complete(s->best, RATING_CURE);
        struct cure *c;
        const bool applies = r->kind == kind && (r->meant_for & problems) != 0;
        if (applies && (goes_on || !done) && !try(s, base, r, NULL, &c))
            return false;
    }
    return true;
}

/* If only all defaults together help, this leaves out each one that is not needed. */
static bool narrow_suspects(struct search *s)
{
    if (s->best == NULL || s->best->remedies[0] == NULL
        || s->best->remedies[0] != s->cures->suspects.defaults || s->best->remedies[1] != NULL)
        return true;
    for (unsigned i = s->best->changes.count; i-- > 0 && s->best->changes.count > 2;) {
        struct cure *const all = s->best, *less = NULL;
        const struct remedy *r = suspects_without(all->remedies[0], i, &s->cures->arena);
        if (r != NULL && !try(s, NULL, r, NULL, &less))
            return false;
        const bool suffices = less != NULL && less->remedies[0] == r
                              && !cure_is_better(&all->verdict, &less->verdict);
        s->best = suffices ? less : all;
    }
    return true;
}

/* Timeouts that are longer than those which remove the harm only cost more. */
static bool try_steps(struct search *s, const struct cure *base)
{
    struct cure *c = NULL;
    for (unsigned i = 0;
         i < s->step_count && !is_complete(s->best, RATING_CURE) && !is_complete(c, RATING_TRADE);
         i++)
        if (!try(s, base, NULL, &s->steps[i], &c))
            return false;
    return true;
}

/* ---- The margin ------------------------------------------------------------------------------ */

static bool has_lengths(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->fault_count; i++)
        if (s->faults[i].has_for && s->faults[i].lengths == NULL)
            return true;
    for (uint32_t i = 0; i < s->hiccup_count; i++)
        if (s->hiccups[i].recording != NULL || s->hiccups[i].fault.lengths == NULL)
            return true;
    return false;
}

/* The next fault may be longer than those that the user has seen. So this takes the shortest
 * timeouts that also cope with longer faults. If none do, it takes those that cope best. */
static bool add_margin(struct search *s)
{
    struct cures *cures = s->cures;
    struct cure *const first = s->best;
    const bool is_stretched_cure
        = first != NULL && first->point.stretch != 0 && first->verdict.rating >= RATING_TRADE;
    if (!is_stretched_cure || cures->request.subject == SUBJECT_CALM
        || !has_lengths(first->scenario))
        return true;
    double least = INFINITY;
    for (unsigned i = 0; i < s->step_count; i++) {
        struct cure *c;
        struct cure_verdict longer;
        if (s->steps[i].stretch < first->point.stretch)
            continue;
        if (!cure_make(cures, first, NULL, &s->steps[i], &c, s->failure))
            return false;
        if (c == NULL || c == cures->present)
            continue;
        if (!cure_try_altered(cures, c, cure_plan_apply(cures, &cures->plan, c, MARGIN), &longer,
                              s->failure))
            return false;
        const bool holds = longer.left <= first->verdict.left + CURE_EQUAL;
        if (longer.left > least - CURE_EQUAL && !holds)
            continue;
        if (c != first && !examine(s, c))
            return false;
        if (cure_is_better(&first->verdict, &c->verdict))
            return true;
        s->best = c;
        least = longer.left;
        c->margin = holds && !cures->plan.as_year && is_complete(c, RATING_TRADE) ? MARGIN : 0;
        if (holds || cures->events >= 2 * cures->request.budget)
            return true;
    }
    return true;
}

/* ---- One round ------------------------------------------------------------------------------- */

/* After the best one come the remedies that help alone, and one candidate with longer timeouts. */
static void list_cures(const struct search *s)
{
    struct cures *cures = s->cures;
    struct cure *waiting = NULL;
    cures->count = 0;
    if (s->best == NULL || s->best->verdict.rating < RATING_TRADE)
        return;
    cures->list[cures->count++] = s->best;
    for (struct cure *c = cures->present->next; c != NULL; c = c->next) {
        const struct remedy *r = c->remedies[0];
        if (c == s->best || c->verdict.rating < RATING_TRADE || cure_grows(c))
            continue;
        if (r == NULL && (waiting == NULL || cure_is_better(&c->verdict, &waiting->verdict)))
            waiting = c;
        const bool is_part = r == s->best->remedies[0] || r == s->best->remedies[1];
        const bool helps_alone = r != NULL && r->kind > REMEDY_WARNED && c->remedies[1] == NULL
                                 && c->point.stretch == 0;
        if (helps_alone && !is_part && cures->count < CURES_MAX - 1)
            cures->list[cures->count++] = c;
    }
    if (waiting != NULL && !s->best->waits)
        cures->list[cures->count++] = waiting;
}

static void name_problem(struct cures *cures)
{
    const uint32_t problems = impact_problems(&cures->present->impact, &cures->weights);
    for (cures->problem = 0; cures->problem < HARM_COUNT && (problems >> cures->problem & 1) == 0;)
        cures->problem++;
}

/* Members that differ can make even a normal failover slow. Other settings of the user are suspects
 * only if something is not normal. */
static bool try_suspects(struct search *s)
{
    const struct cures *cures = s->cures;
    const struct remedy *equal = cures->request.limit_count == 0 ? cures->suspects.equal : NULL;
    struct cure *c;
    if (cures->is_normal)
        return equal == NULL || try(s, NULL, equal, NULL, &c);
    return try_remedies(s, NULL, REMEDY_RESTORES, false) && narrow_suspects(s);
}

static bool try_settings(struct search *s)
{
    const struct cures *cures = s->cures;
    /* If faults cause two writers or lost writes, longer timeouts only outlast these very faults.
     * So they can add to a remedy, but they cannot replace it. */
    const bool is_unsafe = (HARM_BIT(cures->problem) & UNREST) == 0 && !cures->weights.is_trial
                           && cures->weights.faults > 0;
    s->skips_waiting = is_unsafe;
    if (!try_suspects(s))
        return false;
    s->skips_waiting = false;
    if (!cures->is_normal && !try_remedies(s, NULL, REMEDY_WARNED, false))
        return false;
    /* If a setting is the cause, other remedies only hide it. */
    if (is_complete(s->best, RATING_CURE))
        return true;
    if (!try_remedies(s, NULL, REMEDY_ADDS, cures->request.thorough))
        return false;
    /* A second change can complete a remedy, but it does not take a remedy's drawback away. */
    const struct cure *part = is_complete(s->best, RATING_TRADE) ? NULL : s->best;
    const bool has_remedy = is_unsafe && s->best != NULL && s->best->verdict.rating == RATING_CURE;
    if (part != NULL && !try_remedies(s, part, REMEDY_ADDS, false))
        return false;
    if (!has_remedy && ((is_unsafe && !try_suspects(s)) || !try_steps(s, NULL)))
        return false;
    return (part == NULL || try_steps(s, part))
           && budget_forgive(cures->budget, PART_CURES, add_margin(s), s->failure);
}

/* A second mistake can spoil more machines: two servers still share one, or a setting that was
 * harmless in a smaller cluster causes a storm. */
static bool try_growth(struct search *s)
{
    const struct cures *cures = s->cures;
    const struct remedy *defaults = cures->suspects.defaults;
    if (!try_remedies(s, NULL, REMEDY_GROWS, false))
        return false;
    for (const struct cure *c = cures->present; c != NULL && !cures->is_normal; c = c->next) {
        struct cure *pair;
        if (!cure_grows(c) || c->remedies[1] != NULL)
            continue;
        if (!try_remedies(s, c, REMEDY_GROWS, false))
            return false;
        if (cures->note == NULL && defaults != NULL && !try(s, c, defaults, NULL, &pair))
            return false;
    }
    return true;
}

/* No timeout replaces a dead member. It can only make the outages look normal. */
static bool only_hides_death(const struct search *s)
{
    const struct hazards *all = &s->cures->hazards;
    for (unsigned i = 0; i < all->count; i++)
        if ((all->blamed >> i & 1) != 0 && hazard_is_death(&all->list[i]))
            return s->best->verdict.left > CURE_EQUAL;
    return false;
}

/* More machines cost money, and a weaker setting costs safety. So both come last, in this order. */
static bool try_last_resorts(struct search *s)
{
    struct cures *cures = s->cures;
    if (is_complete(s->best, RATING_CURE) && !only_hides_death(s))
        return true;
    if (!try_growth(s))
        return false;
    /* Against overlapping restarts, a procedure helps that costs nothing. */
    if (cures->is_normal || cures->overlap.at > 0)
        return true;
    if (cures->note != NULL
        && (s->best == NULL || cure_is_better(&cures->note->verdict, &s->best->verdict))) {
        s->best = cures->note;
        cures->note = NULL;
    }
    return try_remedies(s, NULL, REMEDY_WEAKENS, cures->request.thorough);
}

/* A cluster rides out less than its timeout. So one hiccup can be shorter than the longest sensible
 * timeout, and yet too long for it. Only a search without a result shows that. */
static bool has_one_long_hiccup(const struct cures *cures)
{
    const struct impact *now = &cures->present->impact;
    const bool is_one_change_per_fault
        = now->needless <= 1 && now->of[HARM_LEADER_CHANGES] <= cures->weights.faults + CURE_EQUAL;
    return cures->request.subject == SUBJECT_SCENARIO && !cures->weights.steady
           && cures->weights.abnormal == HARM_BIT(HARM_LEADER_CHANGES) && is_one_change_per_fault;
}

static bool search_round(struct search *s)
{
    struct cures *cures = s->cures;
    s->best = cures->note = NULL;
    for (struct cure *c = cures->present; c != NULL; c = c->next)
        c->verdict = (struct cure_verdict){RATING_NOTHING, .left = 1};
    name_problem(cures);
    if (cures->problem < HARM_COUNT && !(try_settings(s) && try_last_resorts(s)))
        return false;
    list_cures(s);
    if (cures->count == 0 && !cures->spent && has_one_long_hiccup(cures)) {
        cures->weights.abnormal = 0;
        cures->evidence.is_one_long_hiccup = true;
    }
    if (cures->spent && cures->count == 0) {
        cures->doubt = DOUBT_BUDGET;
        cures->budget->untried |= 1u << PART_CURES;
    }
    cures->evidence.has_tried_candidates = true;
    cures_judge(cures);
    return true;
}

/* If no change fixes the grave harms, search for one that fixes the others. */
static bool search_lesser(struct search *s)
{
    struct cures *cures = s->cures;
    const uint32_t lesser = cures->weights.abnormal & ~GRAVE_HARMS;
    const bool is_incurable = cures->ruling == CURE_NO_CURE && cures->count == 0;
    if (!cures->request.thorough || !is_incurable || cures->problem >= HARM_OUTAGE || lesser == 0)
        return true;
    cures->weights.only = cures->lesser = lesser;
    const bool good = search_round(s);
    cures->weights.only = cures->request.only;
    name_problem(cures);
    /* The search for a fix of the grave harms is complete. */
    cures->doubt = DOUBT_NONE;
    cures_judge(cures);
    return good;
}

static bool search_year(struct search *s, bool is_rare)
{
    struct cures *cures = s->cures;
    if (!search_round(s))
        return false;
    cures->evidence.year_has_problem = false;
    const struct cure_verdict *best = cures->count > 0 ? &cures->list[0]->verdict : NULL;
    const bool is_harmless
        = best == NULL && cure_rule(&cures->present->impact, &cures->weights, NULL) == CURE_KEEP;
    if (is_rare && is_harmless && cures->doubt == DOUBT_NONE)
        cures->doubt = DOUBT_RARE;
    cures->evidence.year_has_problem
        = cures_ruling_by_candidates(cures) != CURE_KEEP || cures->count > 0;
    return true;
}

/* ---- The search ------------------------------------------------------------------------------ */

static enum doubt doubt_of(const struct cures *cures)
{
    const struct harms *harms = &cures->present->harms;
    if (resemblance_of(cures) >= RESEMBLES_NOT_HARMS && cures->request.subject <= SUBJECT_EXAMPLES)
        return DOUBT_OBSERVED;
    if (cures->problem == HARM_COUNT || (cures->problem >= HARM_OUTAGE && cures->is_normal))
        return DOUBT_NONE;
    const uint64_t shown = harms->of[cures->problem].runs;
    return shown > 0 && shown < CURE_EVIDENCE && shown < harms->runs ? DOUBT_RARE : DOUBT_NONE;
}

/* A harm that the caller tolerates is normal, unless the defaults do not have it. */
static bool compare_with_defaults(struct cures *cures, struct failure *failure)
{
    const struct impact *now = &cures->present->impact;
    struct cure *c = NULL;
    if (cures->suspects.defaults == NULL || cures->problem == HARM_COUNT)
        return true;
    if (!cure_make(cures, NULL, cures->suspects.defaults, NULL, &c, failure))
        return false;
    if (c == NULL || c == cures->present)
        return true;
    if (!cure_examine(cures, c, true, failure))
        return false;
    if (c->harms.runs == 0)
        return true;
    const double longer = fmax(now->timeout / c->impact.timeout, 1);
    const bool are_alike = cures->problem < HARM_OUTAGE
                               ? c->verdict.left > 0
                               : SLOW_FAILOVER * c->verdict.left * longer > 1;
    cures->evidence.defaults = are_alike ? DEFAULTS_ALIKE : DEFAULTS_BETTER;
    cures_judge(cures);
    if (!cures->is_normal)
        cures->weights.at_any_price = true;
    return true;
}

/* Drawn hiccups are seldom long, but the long ones do most of the harm. A few runs do not meet
 * them, so a second round judges a whole year. */
static bool search_all(struct search *s)
{
    struct cures *cures = s->cures;
    const struct cure_request *r = &cures->request;
    const bool weighs
        = r->thorough && r->subject == SUBJECT_SCENARIO && stalls_have_rates(&cures->stalls);
    if (cures->doubt == DOUBT_OBSERVED || (cures->doubt == DOUBT_RARE && !weighs))
        return true;
    if (r->tolerance != TOLERANCE_NEVER
        && !budget_forgive(cures->budget, PART_DEFAULTS, compare_with_defaults(cures, s->failure),
                           s->failure))
        return false;
    if (cures->is_normal && (r->tolerance == TOLERANCE_ONLY_BLAME || r->subject == SUBJECT_CALM))
        return true;
    if (!cure_blame_hazards(cures, s->failure))
        return false;
    /* A year would offer a cure of rare elections for the outages that each run has. */
    const bool is_evident = cures->evidence.has_costly_defect
                            || (cures->problem < HARM_OUTAGE && cures->doubt == DOUBT_NONE);
    const bool by_runs
        = !weighs || r->scenario->fault_count + r->scenario->chaos.faults > 0 || is_evident;
    const bool is_rare = cures->doubt == DOUBT_RARE;
    cures->doubt = DOUBT_NONE;
    if (by_runs && !(search_round(s) && search_lesser(s)))
        return false;
    const bool runs_decide = by_runs && (cures->ruling != CURE_KEEP || cures->count > 0);
    if (!weighs || runs_decide || cures->spent)
        return true;
    return cure_turn_to_year(cures, s->failure) && search_year(s, is_rare && !by_runs);
}

/* The runs of the candidates are still there, so only new candidates cost events. */
static bool search_rest(struct search *s)
{
    struct cures *cures = s->cures;
    cures->events = 0;
    cures->spent = false;
    cures->lesser = 0;
    return cures->plan.as_year ? search_year(s, false) : search_round(s) && search_lesser(s);
}

static bool search_with(struct cures *cures, bool (*search)(struct search *),
                        struct failure *failure)
{
    struct search s = {cures, .failure = failure};
    if (!cures->is_measured)
        return true;
    if (!cures->request.no_waiting)
        s.step_count = cure_list_steps(cures, s.steps);
    if (!search(&s)) {
        if (!budget_forgive(cures->budget, PART_CURES, false, failure))
            return false;
        cures->doubt = DOUBT_BUDGET;
    }
    cures_judge(cures);
    if (cures->count > 0 && resemblance_lacks_settings(cures, cures->list[0])) {
        cures->withheld = cures->list[0];
        cures->doubt = DOUBT_OBSERVED;
        cures_keep_first(cures, 0);
    }
    if (cures_best(cures) == NULL || cure_culprits(cures->list[0]) == NULL)
        return true;
    return budget_forgive(cures->budget, PART_CURES,
                          cure_measure_risk(cures, cures->list[0], failure), failure);
}

bool cures_search(struct cures *cures, struct failure *failure)
{
    return search_with(cures, search_all, failure);
}

bool cures_search_again(struct cures *cures, struct failure *failure)
{
    return search_with(cures, search_rest, failure);
}

void cures_keep_first(struct cures *cures, unsigned count)
{
    cures->count = count;
    cures_judge(cures);
}

static bool list_remedies(struct cures *cures, struct failure *failure)
{
    const struct cure_request *r = &cures->request;
    struct tune_space whole = {0}; /* --vary can leave the timeout out of cures->space */
    cures->remedies.arena = &cures->arena;
    suspects_find(&cures->suspects, &cures->remedies, r->scenario);
    if (tune_has_space(r->scenario) && !tune_space_open(&whole, r->scenario, NULL, 0, failure))
        return false;
    if (!range_find(&cures->range, r->scenario, &whole, &cures->suspects, r->ride_out, failure))
        return false;
    if (r->limit_count > 0) {
        cures->remedies.first = NULL;
        return arena_check(&cures->arena, failure);
    }
    if (!remedies_read(&cures->remedies, r->scenario, &cures->space, failure))
        return false;
    layouts_list(&cures->remedies, r->scenario);
    return arena_check(&cures->arena, failure);
}

bool cures_open(struct cures *cures, const struct cure_request *request, struct failure *failure)
{
    static const enum budget_part parts[] = {[SUBJECT_SCENARIO] = PART_SCENARIO,
                                             [SUBJECT_EXAMPLES] = PART_CURES,
                                             [SUBJECT_CALM] = PART_CALM,
                                             [SUBJECT_TRIAL] = PART_CURES};
    const struct scenario *scenario = request->scenario;
    struct cure *present;
    *cures = (struct cures){.doubt = DOUBT_BUDGET,
                            .problem = HARM_COUNT,
                            .request = *request,
                            .own_budget = budget_of(scenario, 0)};
    cures_judge(cures);
    cures->budget = request->payer != NULL ? request->payer : &cures->own_budget;
    cures->request.budget = (uint64_t) ((double) request->budget * budget_factor(cures->budget));
    if (request->failures == 0)
        cures->request.failures = CURE_FAILURES;
    if (!testbed_accepts(scenario, failure))
        return false;
    if (scenario_draws(scenario)) {
        cures->doubt = DOUBT_DRAWS;
        return true;
    }
    if ((tune_has_space(scenario) || request->limit_count > 0)
        && !tune_space_open(&cures->space, scenario, request->limits, request->limit_count,
                            failure))
        return false;
    if (!stalls_open(&cures->stalls, scenario))
        return failure_set(failure, "out of memory");
    if (!list_remedies(cures, failure) || !cure_make(cures, NULL, NULL, NULL, &present, failure))
        return false;
    if (!cure_measure_present(cures, failure)) {
        const bool is_unjudged
            = request->tolerance != TOLERANCE_NEVER && cures->suspects.defaults != NULL;
        return budget_forgive(cures->budget, is_unjudged ? PART_DEFAULTS : parts[request->subject],
                              false, failure);
    }
    name_problem(cures);
    cures->evidence.has_abnormal_harm = cures->weights.abnormal != 0;
    cures->doubt = doubt_of(cures);
    cures_judge(cures);
    return true;
}

bool cures_have_storm(const struct cures *cures)
{
    return cures->problem == HARM_STAYS_DOWN && cures->present->impact.needless >= STORM_CHANGES;
}

bool cures_find(struct cures *cures, const struct cure_request *request, struct failure *failure)
{
    return cures_open(cures, request, failure) && cures_search(cures, failure);
}

void cures_close(struct cures *cures)
{
    cure_close_list(cures->present);
    cure_close_list(cures->others);
    stalls_close(&cures->stalls);
    arena_free(&cures->arena);
    cures->present = cures->others = NULL;
}
