#include "analysis/operate/advice/fix/search.h"

#include <math.h>

#include "analysis/base/builder.h"
#include "analysis/explain/changes/layouts.h"
#include "analysis/operate/advice/fix/fidelity.h"
#include "analysis/operate/advice/fix/measure.h"

#define MARGIN 1.5      /* factor on fault lengths that a timeout should also tolerate */
#define STORM_CHANGES 4 /* in a run */
#define SLOW_FAILOVER 5 /* times that of the defaults, beyond what a longer timeout explains */

struct state {
    struct fix_search *search;
    struct tune_point steps[FIX_STEPS_MAX]; /* ever longer timeouts */
    unsigned step_count;
    struct fix *best;   /* so far, also if it helps only a little; or NULL */
    bool skips_waiting; /* candidates with longer timeouts come later */
    struct failure *failure;
};

/* ---- Candidates ------------------------------------------------------------------------------ */

static bool is_complete(const struct fix *c, enum rating rating)
{
    return c != NULL && c->evaluation.rating >= rating && c->evaluation.is_whole;
}

/* One candidate whose runs are too long must not end the search. */
static bool examine(struct state *s, struct fix *c)
{
    struct fix_search *search = s->search;
    const bool good = (c->is_too_costly || fix_check_cost(search, c, s->failure))
                      && (c->is_too_costly || fix_examine(search, c, true, s->failure));
    if (!good) {
        if (!budget_optional(search->budget, PART_FIXES, false, s->failure))
            return false;
        c->is_too_costly = search->spent = true;
    }
    /* A setting that only makes the problem smaller has not caused it. */
    const bool only_mitigates = !search->is_normal && fix_causes(c) != NULL
                                && !c->evaluation.is_whole && c->evaluation.left > FIX_EQUAL;
    /* A partial fix does not justify weaker safety: the next `tune` would advise to undo it. */
    const bool costs_safety = fix_weakens(c) && c->evaluation.left > FIX_EQUAL;
    if (c->is_too_costly || retests_refute(&c->last))
        c->evaluation = (struct evaluation){RATING_NOTHING, .left = 1};
    else if ((only_mitigates || costs_safety) && c->evaluation.rating > RATING_NOTHING)
        c->evaluation.rating = RATING_NOTHING;
    return true;
}

/* *tried is NULL if the candidate is invalid or skipped. */
static bool try(struct state *s, const struct fix *base, const struct remedy *remedy,
                const struct tune_point *point, struct fix **tried)
{
    struct fix_search *search = s->search;
    struct fix *c = NULL;
    const bool is_spent
        = search->events >= search->request.budget || budget_is_spent(search->budget);
    *tried = NULL;
    search->spent |= is_spent;
    if (!is_spent && !fix_make(search, base, remedy, point, &c, s->failure))
        return false;
    const bool is_candidate = c != NULL && c != search->present && fix_is_sensible(search, c);
    if (!is_candidate || (s->skips_waiting && c->waits))
        return true;
    /* A default that only mitigates is not the cause, but it can still be a known remedy. */
    const bool is_remedy = base == NULL && remedy != NULL && remedy->kind == REMEDY_ADDS;
    const bool was_dismissed = c->evaluation.rating == RATING_NOTHING && c->evaluation.removes != 0;
    if (is_remedy && was_dismissed && fix_changes_are_equal(&c->changes, &remedy->changes))
        c->remedies[0] = remedy;
    progress_say(search->request.progress, "trying %.60s", c->changes.list[0].key);
    if (!examine(s, c))
        return false;
    if (fix_grows(c)) {
        if (search->note == NULL && c->evaluation.rating == RATING_FIX)
            search->note = c;
    } else if (c->evaluation.rating >= RATING_LITTLE
               && (s->best == NULL || fix_is_better(&c->evaluation, &s->best->evaluation))) {
        s->best = c;
    }
    *tried = c;
    return true;
}

/* With `goes_on`, the other fixes are wanted, too. */
static bool try_remedies(struct state *s, const struct fix *base, enum remedy_kind kind,
                         bool goes_on)
{
    const struct fix_search *search = s->search;
    const uint32_t to_fix = impact_abnormal_problems(&search->present->impact, &search->weights);
    for (const struct remedy *r = search->remedies.first; r != NULL; r = r->next) {
        const bool done
            = kind == REMEDY_GROWS ? search->note != NULL : is_complete(s->best, RATING_FIX);
        struct fix *c;
        const bool applies = r->kind == kind && (r->meant_for & to_fix) != 0;
        if (applies && (goes_on || !done) && !try(s, base, r, NULL, &c))
            return false;
    }
    return true;
}

/* If only all defaults together help, this drops each one that is not needed. */
static bool narrow_suspects(struct state *s)
{
    if (s->best == NULL || s->best->remedies[0] == NULL
        || s->best->remedies[0] != s->search->suspects.defaults || s->best->remedies[1] != NULL)
        return true;
    for (unsigned i = s->best->changes.count; i-- > 0 && s->best->changes.count > 2;) {
        struct fix *const all = s->best, *less = NULL;
        const struct remedy *r = suspects_without(all->remedies[0], i, &s->search->arena);
        if (r != NULL && !try(s, NULL, r, NULL, &less))
            return false;
        const bool suffices = less != NULL && less->remedies[0] == r
                              && !fix_is_better(&all->evaluation, &less->evaluation);
        s->best = suffices ? less : all;
    }
    return true;
}

/* Stops at the first timeout that removes the problem: longer ones only slow down failovers. */
static bool try_steps(struct state *s, const struct fix *base)
{
    struct fix *c = NULL;
    const bool has_remedy = s->best != NULL && s->best->evaluation.rating == RATING_FIX;
    if (has_remedy && s->search->range.follows_user && s->search->request.limit_count == 0)
        return true; /* a timeout that is long already grows only if nothing else helps */
    for (unsigned i = 0; i < s->step_count && !is_complete(s->best, RATING_FIX)
                         && !is_complete(c, RATING_TRADE_OFF);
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
 * timeouts that also tolerate longer faults, or else those that do best with them. */
static bool add_margin(struct state *s)
{
    struct fix_search *search = s->search;
    struct fix *const first = s->best;
    const bool is_stretched_fix = first != NULL && first->point.stretch != 0
                                  && first->evaluation.rating >= RATING_TRADE_OFF;
    if (!is_stretched_fix || search->request.subject == SUBJECT_CALM
        || !has_lengths(first->scenario))
        return true;
    double least = INFINITY;
    for (unsigned i = 0; i < s->step_count; i++) {
        struct fix *c;
        struct evaluation longer;
        if (s->steps[i].stretch < first->point.stretch)
            continue;
        if (!fix_make(search, first, NULL, &s->steps[i], &c, s->failure))
            return false;
        if (c == NULL || c == search->present)
            continue;
        if (!fix_try_altered(search, c, fix_plan_apply(search, &search->plan, c, MARGIN), &longer,
                             s->failure))
            return false;
        const bool holds = longer.left <= first->evaluation.left + FIX_EQUAL;
        if (longer.left > least - FIX_EQUAL && !holds)
            continue;
        if (c != first && !examine(s, c))
            return false;
        if (fix_is_better(&first->evaluation, &c->evaluation))
            return true;
        s->best = c;
        least = longer.left;
        c->margin = holds && !search->plan.as_year && is_complete(c, RATING_TRADE_OFF) ? MARGIN : 0;
        if (holds || search->events >= 2 * search->request.budget)
            return true;
    }
    return true;
}

/* ---- One round ------------------------------------------------------------------------------- */

/* After the best one come the remedies that help alone, and one candidate with longer timeouts. */
static void list_fixes(const struct state *s)
{
    struct fix_search *search = s->search;
    struct fix *waiting = NULL;
    search->count = 0;
    if (s->best == NULL || s->best->evaluation.rating < RATING_TRADE_OFF)
        return;
    search->list[search->count++] = s->best;
    for (struct fix *c = search->present->next; c != NULL; c = c->next) {
        const struct remedy *r = c->remedies[0];
        if (c == s->best || c->evaluation.rating < RATING_TRADE_OFF || fix_grows(c))
            continue;
        if (r == NULL && (waiting == NULL || fix_is_better(&c->evaluation, &waiting->evaluation)))
            waiting = c;
        const bool is_part = r == s->best->remedies[0] || r == s->best->remedies[1];
        const bool helps_alone = r != NULL && r->kind > REMEDY_WARNED && c->remedies[1] == NULL
                                 && c->point.stretch == 0;
        if (helps_alone && !is_part && search->count < FIXES_MAX - 1)
            search->list[search->count++] = c;
    }
    if (waiting != NULL && !s->best->waits)
        search->list[search->count++] = waiting;
}

static void name_problem(struct fix_search *search)
{
    const uint32_t to_fix = impact_abnormal_problems(&search->present->impact, &search->weights);
    for (search->problem = 0;
         search->problem < PROBLEM_COUNT && (to_fix >> search->problem & 1) == 0;)
        search->problem++;
}

/* Members that differ can make even a normal failover slow. Other settings of the user are suspects
 * only if something is not normal. */
static bool try_suspects(struct state *s)
{
    const struct fix_search *search = s->search;
    const struct remedy *equal = search->request.limit_count == 0 ? search->suspects.equal : NULL;
    struct fix *c;
    if (search->is_normal)
        return equal == NULL || try(s, NULL, equal, NULL, &c);
    return try_remedies(s, NULL, REMEDY_RESTORES, false) && narrow_suspects(s);
}

static bool try_settings(struct state *s)
{
    const struct fix_search *search = s->search;
    /* If faults cause split brain or lost writes, longer timeouts only tolerate these particular
     * faults. So they can add to a remedy, but they cannot replace it. */
    const bool is_unsafe = (PROBLEM_BIT(search->problem) & AVAILABILITY_PROBLEMS) == 0
                           && !search->weights.is_trial && search->weights.faults > 0;
    s->skips_waiting = is_unsafe;
    if (!try_suspects(s))
        return false;
    s->skips_waiting = false;
    if (!search->is_normal && !try_remedies(s, NULL, REMEDY_WARNED, false))
        return false;
    /* If a setting is the cause, other remedies only hide it. */
    if (is_complete(s->best, RATING_FIX))
        return true;
    if (!try_remedies(s, NULL, REMEDY_ADDS, search->request.thorough))
        return false;
    /* A second change can complete a remedy, but it does not take a remedy's drawback away. */
    const struct fix *part = is_complete(s->best, RATING_TRADE_OFF) ? NULL : s->best;
    const bool has_remedy
        = is_unsafe && s->best != NULL && s->best->evaluation.rating == RATING_FIX;
    if (part != NULL && !try_remedies(s, part, REMEDY_ADDS, false))
        return false;
    if (!has_remedy && ((is_unsafe && !try_suspects(s)) || !try_steps(s, NULL)))
        return false;
    return (part == NULL || try_steps(s, part))
           && budget_optional(search->budget, PART_FIXES, add_margin(s), s->failure);
}

/* A second misconfiguration can keep more machines from helping: two servers still share one, or a
 * setting that was harmless in a smaller cluster causes a storm. */
static bool try_growth(struct state *s)
{
    const struct fix_search *search = s->search;
    const struct remedy *defaults = search->suspects.defaults;
    if (!try_remedies(s, NULL, REMEDY_GROWS, false))
        return false;
    for (const struct fix *c = search->present; c != NULL && !search->is_normal; c = c->next) {
        struct fix *pair;
        if (!fix_grows(c) || c->remedies[1] != NULL)
            continue;
        if (!try_remedies(s, c, REMEDY_GROWS, false))
            return false;
        if (search->note == NULL && defaults != NULL && !try(s, c, defaults, NULL, &pair))
            return false;
    }
    return true;
}

/* No timeout replaces a dead member. It can only make the outages look normal. */
static bool only_hides_death(const struct state *s)
{
    const struct fault_groups *all = &s->search->faults;
    for (unsigned i = 0; i < all->count; i++)
        if ((all->blamed >> i & 1) != 0 && fault_group_is_death(&all->list[i]))
            return s->best->evaluation.left > FIX_EQUAL;
    return false;
}

/* More machines cost money, and a weaker setting reduces safety. So they come last, in order. */
static bool try_last_resorts(struct state *s)
{
    struct fix_search *search = s->search;
    if (is_complete(s->best, RATING_FIX) && !only_hides_death(s))
        return true;
    if (!try_growth(s))
        return false;
    /* Overlapping restarts need no costly fix: restarting one member at a time is enough. */
    if (search->is_normal || search->overlap.at > 0)
        return true;
    if (search->note != NULL
        && (s->best == NULL || fix_is_better(&search->note->evaluation, &s->best->evaluation))) {
        s->best = search->note;
        search->note = NULL;
    }
    return try_remedies(s, NULL, REMEDY_WEAKENS, search->request.thorough);
}

/* A cluster's tolerance is below its timeout. So a stall can be shorter than the longest
 * sensible timeout, and still too long for it. Only a search that finds no fix shows that. */
static bool has_one_long_stall(const struct fix_search *search)
{
    const struct impact *now = &search->present->impact;
    const double changes = now->of[PROBLEM_LEADER_CHANGES];
    const bool one_per_fault = now->spurious <= 1 && changes <= search->weights.faults + FIX_EQUAL;
    return search->request.subject == SUBJECT_SCENARIO && !search->weights.steady
           && search->weights.abnormal == PROBLEM_BIT(PROBLEM_LEADER_CHANGES) && one_per_fault;
}

static bool search_round(struct state *s)
{
    struct fix_search *search = s->search;
    s->best = search->note = NULL;
    for (struct fix *c = search->present; c != NULL; c = c->next)
        c->evaluation = (struct evaluation){RATING_NOTHING, .left = 1};
    name_problem(search);
    if (search->problem < PROBLEM_COUNT && !(try_settings(s) && try_last_resorts(s)))
        return false;
    list_fixes(s);
    if (search->count == 0 && !search->spent && has_one_long_stall(search)) {
        search->weights.abnormal = 0;
        search->evidence.is_one_long_stall = true;
    }
    if (search->spent && search->count == 0) {
        search->uncertainty = UNCERTAINTY_BUDGET;
        search->budget->untried |= 1u << PART_FIXES;
    }
    search->evidence.has_tried_candidates = true;
    fix_search_decide(search);
    return true;
}

/* If no change fixes the severe problems, search for one that fixes the others. */
static bool search_lesser(struct state *s)
{
    struct fix_search *search = s->search;
    const uint32_t lesser = search->weights.abnormal & ~SEVERE_PROBLEMS;
    const bool lacks_fix = search->verdict == FIX_NO_FIX && search->count == 0;
    if (!search->request.thorough || !lacks_fix || search->problem >= PROBLEM_OUTAGE || lesser == 0)
        return true;
    search->weights.only = search->lesser = lesser;
    const bool good = search_round(s);
    search->weights.only = search->request.only;
    name_problem(search);
    /* The search for a fix of the severe problems is complete. */
    search->uncertainty = UNCERTAINTY_NONE;
    fix_search_decide(search);
    return good;
}

static bool search_year(struct state *s, bool is_rare)
{
    struct fix_search *search = s->search;
    if (!search_round(s))
        return false;
    search->evidence.year_has_problem = false;
    const struct evaluation *best = search->count > 0 ? &search->list[0]->evaluation : NULL;
    const bool is_harmless
        = best == NULL
          && fix_verdict_of(&search->present->impact, &search->weights, NULL) == FIX_KEEP;
    if (is_rare && is_harmless && search->uncertainty == UNCERTAINTY_NONE)
        search->uncertainty = UNCERTAINTY_RARE;
    search->evidence.year_has_problem
        = verdict_by_candidates(search) != FIX_KEEP || search->count > 0;
    return true;
}

/* ---- The search ------------------------------------------------------------------------------ */

static enum uncertainty uncertainty_of(const struct fix_search *search)
{
    const struct problems *problems = &search->present->problems;
    if (fidelity_of(search) >= FIDELITY_OTHER_KINDS && search->request.subject <= SUBJECT_EXAMPLES)
        return UNCERTAINTY_OBSERVED;
    if (search->problem == PROBLEM_COUNT
        || (search->problem >= PROBLEM_OUTAGE && search->is_normal))
        return UNCERTAINTY_NONE;
    const uint64_t shown = problems->of[search->problem].runs;
    return shown > 0 && shown < FIX_EVIDENCE && shown < problems->runs ? UNCERTAINTY_RARE
                                                                       : UNCERTAINTY_NONE;
}

/* A problem that the caller accepts is normal only if the defaults have it, too. */
static bool compare_with_defaults(struct fix_search *search, struct failure *failure)
{
    const struct impact *now = &search->present->impact;
    struct fix *c = NULL;
    if (search->suspects.defaults == NULL || search->problem == PROBLEM_COUNT)
        return true;
    if (!fix_make(search, NULL, search->suspects.defaults, NULL, &c, failure))
        return false;
    if (c == NULL || c == search->present)
        return true;
    if (!fix_examine(search, c, true, failure))
        return false;
    if (c->problems.runs == 0)
        return true;
    const double longer = fmax(now->timeout / c->impact.timeout, 1);
    const bool are_alike = search->problem < PROBLEM_OUTAGE
                               ? c->evaluation.left > 0
                               : SLOW_FAILOVER * c->evaluation.left * longer > 1;
    search->evidence.defaults = are_alike ? DEFAULTS_ALIKE : DEFAULTS_BETTER;
    fix_search_decide(search);
    if (!search->is_normal)
        search->weights.at_any_cost = true;
    return true;
}

/* Long random stalls are rare, but cause most of the problems. A few runs miss them, so a second
 * round evaluates a whole year. */
static bool search_all(struct state *s)
{
    struct fix_search *search = s->search;
    const struct fix_request *r = &search->request;
    const bool weighs
        = r->thorough && r->subject == SUBJECT_SCENARIO && stalls_have_rates(&search->stalls);
    if (search->uncertainty == UNCERTAINTY_OBSERVED
        || (search->uncertainty == UNCERTAINTY_RARE && !weighs))
        return true;
    if (r->acceptance != ACCEPT_NEVER
        && !budget_optional(search->budget, PART_DEFAULTS,
                            compare_with_defaults(search, s->failure), s->failure))
        return false;
    if (search->is_normal && (r->acceptance == ACCEPT_WITHOUT_FIX || r->subject == SUBJECT_CALM))
        return true;
    if (!fix_blame_faults(search, s->failure))
        return false;
    /* If every run has outages, a yearly estimate would wrongly aim the fix at rare elections. */
    const bool is_evident
        = search->evidence.has_costly_defect
          || (search->problem < PROBLEM_OUTAGE && search->uncertainty == UNCERTAINTY_NONE);
    const bool by_runs
        = !weighs || r->scenario->fault_count + r->scenario->chaos.faults > 0 || is_evident;
    const bool is_rare = search->uncertainty == UNCERTAINTY_RARE;
    search->uncertainty = UNCERTAINTY_NONE;
    if (by_runs && !(search_round(s) && search_lesser(s)))
        return false;
    const bool runs_decide = by_runs && (search->verdict != FIX_KEEP || search->count > 0);
    if (!weighs || runs_decide || search->spent)
        return true;
    return fix_turn_to_year(search, s->failure) && search_year(s, is_rare && !by_runs);
}

/* The runs of the candidates are still there, so only new candidates cost events. */
static bool search_rest(struct state *s)
{
    struct fix_search *search = s->search;
    search->events = 0;
    search->spent = false;
    search->lesser = 0;
    return search->plan.as_year ? search_year(s, false) : search_round(s) && search_lesser(s);
}

static bool search_with(struct fix_search *search, bool (*step)(struct state *),
                        struct failure *failure)
{
    struct state s = {search, .failure = failure};
    if (!search->is_measured)
        return true;
    if (!search->request.no_waiting)
        s.step_count = fix_list_steps(search, s.steps);
    if (!step(&s)) {
        if (!budget_optional(search->budget, PART_FIXES, false, failure))
            return false;
        search->uncertainty = UNCERTAINTY_BUDGET;
    }
    fix_search_decide(search);
    if (search->count > 0 && fidelity_lacks_settings(search, search->list[0])) {
        search->withheld = search->list[0];
        search->uncertainty = UNCERTAINTY_OBSERVED;
        fix_search_truncate(search, 0);
    }
    if (fix_search_best(search) == NULL || fix_causes(search->list[0]) == NULL)
        return true;
    return budget_optional(search->budget, PART_FIXES,
                           fix_measure_risk(search, search->list[0], failure), failure);
}

bool fix_search_continue(struct fix_search *search, struct failure *failure)
{
    return search_with(search, search_all, failure);
}

bool fix_search_repeat(struct fix_search *search, struct failure *failure)
{
    return search_with(search, search_rest, failure);
}

void fix_search_truncate(struct fix_search *search, unsigned count)
{
    search->count = count;
    fix_search_decide(search);
}

static bool list_remedies(struct fix_search *search, struct failure *failure)
{
    const struct fix_request *r = &search->request;
    struct tune_space whole = {0}; /* --vary can leave the timeout out of search->space */
    faults_group(&search->faults, r->scenario, r->subject == SUBJECT_SCENARIO, &search->arena);
    search->remedies.arena = &search->arena;
    suspects_find(&search->suspects, &search->remedies, r->scenario);
    if (tune_has_space(r->scenario) && !tune_space_open(&whole, r->scenario, NULL, 0, failure))
        return false;
    range_find(&search->range, r->scenario, &whole, &search->suspects, r->min_tolerance,
               &search->arena);
    if (r->limit_count > 0) {
        search->remedies.first = NULL;
        return arena_check(&search->arena, failure);
    }
    if (!remedies_read(&search->remedies, r->scenario, &search->space, failure))
        return false;
    layouts_list(&search->remedies, r->scenario);
    return arena_check(&search->arena, failure);
}

bool fix_search_open(struct fix_search *search, const struct fix_request *request,
                     struct failure *failure)
{
    static const enum budget_part parts[] = {[SUBJECT_SCENARIO] = PART_SCENARIO,
                                             [SUBJECT_EXAMPLES] = PART_FIXES,
                                             [SUBJECT_CALM] = PART_CALM,
                                             [SUBJECT_TRIAL] = PART_FIXES};
    const struct scenario *scenario = request->scenario;
    struct fix *present;
    *search = (struct fix_search){.uncertainty = UNCERTAINTY_BUDGET,
                                  .problem = PROBLEM_COUNT,
                                  .request = *request,
                                  .own_budget = budget_of(scenario, 0)};
    fix_search_decide(search);
    search->budget = request->shared_budget != NULL ? request->shared_budget : &search->own_budget;
    search->request.budget = (uint64_t) ((double) request->budget * budget_factor(search->budget));
    if (request->failures == 0)
        search->request.failures = FIX_FAILURES;
    if (!testbed_accepts(scenario, failure))
        return false;
    if (scenario_draws(scenario)) {
        search->uncertainty = UNCERTAINTY_DRAWS;
        return true;
    }
    if ((tune_has_space(scenario) || request->limit_count > 0)
        && !tune_space_open(&search->space, scenario, request->limits, request->limit_count,
                            failure))
        return false;
    if (!stalls_open(&search->stalls, scenario))
        return failure_set(failure, "out of memory");
    if (!list_remedies(search, failure) || !fix_make(search, NULL, NULL, NULL, &present, failure))
        return false;
    if (!fix_measure_present(search, failure)) {
        const bool lacks_comparison
            = request->acceptance != ACCEPT_NEVER && search->suspects.defaults != NULL;
        return budget_optional(search->budget,
                               lacks_comparison ? PART_DEFAULTS : parts[request->subject], false,
                               failure);
    }
    name_problem(search);
    search->evidence.has_abnormal_problem = search->weights.abnormal != 0;
    search->uncertainty = uncertainty_of(search);
    fix_search_decide(search);
    return true;
}

bool fix_search_has_storm(const struct fix_search *search)
{
    return search->problem == PROBLEM_STAYS_DOWN
           && search->present->impact.spurious >= STORM_CHANGES;
}

bool fix_search_run(struct fix_search *search, const struct fix_request *request,
                    struct failure *failure)
{
    return fix_search_open(search, request, failure) && fix_search_continue(search, failure);
}

void fix_search_close(struct fix_search *search)
{
    fix_close_list(search->present);
    fix_close_list(search->others);
    stalls_close(&search->stalls);
    arena_free(&search->arena);
    search->present = search->others = NULL;
}
