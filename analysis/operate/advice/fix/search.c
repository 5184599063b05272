#include "analysis/operate/advice/fix/search.h"

#include <math.h>

#include "analysis/base/builder.h"
#include "analysis/explain/changes/layouts.h"
#include "analysis/operate/advice/fix/fidelity.h"
#include "analysis/operate/advice/fix/measure.h"

#define MARGIN 1.5       /* factor on fault lengths that a timeout should also tolerate */
#define NO_MARGIN 0.2    /* in a score */
#define LOST_TIME_SIZE 2 /* times the logarithm; a factor on durations counts once */
#define LEAST_SHARE 0.03 /* of the lost time; less is no further gain */
#define STORM_CHANGES 4  /* in a run */
#define SLOW_FAILOVER 5  /* times that of the defaults, beyond what a longer timeout explains */

struct state {
    struct fix_search *search;
    struct search rows; /* of this round */
    struct failure *failure;
};

static void name_problem(struct fix_search *search)
{
    const uint32_t to_fix = impact_abnormal_problems(&search->present->impact, &search->weights);
    for (search->problem = 0;
         search->problem < PROBLEM_COUNT && (to_fix >> search->problem & 1) == 0;)
        search->problem++;
}

/* ---- The goal -------------------------------------------------------------------------------- */

/* A setting that only makes the problem smaller has not caused it, but it can be a known remedy. */
static bool has_wrong_suspect(const struct fix_search *search, struct fix *c)
{
    if (search->is_normal || fix_causes(c) == NULL || c->evaluation.is_whole
        || c->evaluation.left <= FIX_EQUAL)
        return false;
    for (const struct remedy *r = search->remedies.first; r != NULL; r = r->next)
        if (r->kind == REMEDY_ADDS && fix_changes_are_equal(&r->changes, &c->changes))
            c->remedies[0] = r;
    return fix_causes(c) != NULL;
}

/* One candidate whose runs are too long must not end the search. */
static bool examine(struct state *s, struct fix *c)
{
    struct fix_search *search = s->search;
    progress_say(search->request.progress, "trying %.60s", c->changes.list[0].key);
    const bool good = fix_check_cost(search, c, s->failure)
                      && (c->is_too_costly || fix_examine(search, c, true, s->failure));
    c->is_too_costly |= !good;
    search->spent |= !good;
    /* A partial fix does not justify weaker safety: the next `tune` would advise to undo it. */
    const bool costs_safety = c->moves->kind == REMEDY_WEAKENS && c->evaluation.left > FIX_EQUAL;
    if (c->is_too_costly || has_wrong_suspect(search, c) || costs_safety)
        c->evaluation.rating = RATING_NOTHING;
    return budget_optional(search->budget, PART_FIXES, good, s->failure);
}

/* If faults cause split brain or lost writes, longer timeouts only tolerate these very faults. */
static bool is_unsafe(const struct fix_search *search)
{
    return (PROBLEM_BIT(search->problem) & AVAILABILITY_PROBLEMS) == 0 && !search->weights.is_trial
           && search->weights.faults > 0;
}

/* Longer timeouts slow each failover down. So they must clearly beat each fix without them in some
 * figure. Against an unsafe problem, or if they are long already, they can only add to a fix. */
static bool waits_needlessly(const struct state *s, const struct fix *c)
{
    const struct fix_search *search = s->search;
    const bool is_alone = c->moves->parts[1] == NULL;
    const bool is_last_resort = is_alone && (is_unsafe(search) || search->range.follows_user);
    for (const struct search_row *row = s->rows.present.next; row != NULL; row = row->next) {
        const struct fix *other = row->data;
        if (row->score.is_out || other == c || other->waits
            || other->evaluation.rating != RATING_FIX)
            continue;
        bool is_as_good = c->has_failovers && other->crash.median <= c->crash.median;
        for (unsigned kind = 0; kind < PROBLEM_COUNT; kind++)
            is_as_good &= other->impact.of[kind]
                          <= c->impact.of[kind] + FIX_EQUAL * search->present->impact.of[kind];
        if (is_as_good || is_last_resort)
            return true;
    }
    return false;
}

/* No timeout replaces a dead member. It can only make the outages look normal. */
static bool blames_death(const struct fault_groups *all)
{
    for (unsigned i = 0; i < all->count; i++)
        if ((all->blamed >> i & 1) != 0 && fault_group_is_death(&all->list[i]))
            return true;
    return false;
}

/* A default that lengthens the timeouts is tried before the remedies that can make it needless. */
static bool waits_for_remedies(const struct fix_search *search, const struct fix *c)
{
    return is_unsafe(search) && c->waits && fix_causes(c) != NULL;
}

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

/* The next fault may be longer than those that the user has seen. Timeouts should tolerate it. */
static bool judge_margin(struct state *s, struct fix *c, struct goal_score *score)
{
    struct fix_search *search = s->search;
    struct evaluation longer = c->evaluation;
    if (!c->is_scaled || longer.rating < RATING_TRADE_OFF || search->request.subject == SUBJECT_CALM
        || !has_lengths(c->scenario))
        return true;
    const bool good = fix_try_altered(search, c, fix_plan_apply(search, &search->plan, c, MARGIN),
                                      &longer, s->failure);
    const double more = fmin(longer.left, 1) - c->evaluation.left;
    const bool holds = good && more <= (c->evaluation.left > 0 ? FIX_EQUAL : 0);
    score->distance += holds ? 0 : NO_MARGIN * (1 + more);
    const bool leaves_nothing = holds && longer.left == 0 && score->missed == 0;
    c->margin = leaves_nothing && !search->plan.as_year ? MARGIN : 0;
    return budget_optional(search->budget, PART_FIXES, good, s->failure);
}

static bool judge(struct state *s, struct fix *c, struct goal_score *score)
{
    struct fix_search *search = s->search;
    /* Overlapping restarts need no costly fix: restarting one member at a time is enough. */
    const bool is_only_noted = fix_grows(c) && (search->is_normal || search->overlap.at > 0);
    *score = (struct goal_score){.is_out = true};
    if (is_only_noted && (search->note != NULL || c->remedies[1] != NULL))
        return true;
    if (c->is_scaled && waits_needlessly(s, c)) /* that can be clear without any run */
        return true;
    if (!examine(s, c))
        return false;
    if (fix_grows(c) && search->note == NULL && c->evaluation.rating == RATING_FIX)
        search->note = c;
    const enum rating least = fix_grows(c) ? RATING_FIX : RATING_LITTLE;
    if (c->evaluation.rating < least || is_only_noted || (c->is_scaled && waits_needlessly(s, c)))
        return true;
    struct problem_effect effect
        = fix_effect_of(&search->present->impact, &search->weights, &c->evaluation);
    effect.is_gone &= effect.left <= FIX_EQUAL || fix_grows(c) || !blames_death(&search->faults);
    *score = goals_judge_problem(effect);
    score->distance += waits_for_remedies(search, c) ? NO_MARGIN : 0;
    /* A setting that lets the cluster recover is enough, even if more machines are faster. */
    const bool stays_down = search->problem == PROBLEM_STAYS_DOWN && !fix_search_has_storm(search);
    score->cost += c->moves->kind >= REMEDY_GROWS && stays_down ? DISTANCE_NOT_GONE : 0;
    return judge_margin(s, c, score);
}

/* Fixes that are equally good against a severe problem can differ in the outages and elections that
 * they leave. So these count like the size of the change. */
static double size_of_lost_time(const struct fix_search *search, const struct fix *c)
{
    const double was = impact_lost_time(&search->present->impact, &search->weights);
    const bool has_both = search->problem < PROBLEM_OUTAGE
                          && (search->weights.abnormal & AVAILABILITY_PROBLEMS) != 0;
    if (!has_both || was == 0 || c->evaluation.is_whole)
        return 0;
    return LOST_TIME_SIZE * log(fmax(1 - c->evaluation.gain / was, LEAST_SHARE) / LEAST_SHARE);
}

static bool measure(void *context, struct search_row *row, struct failure *failure)
{
    struct state *s = context;
    struct fix_search *search = s->search;
    if (row->stage == STAGE_SCREENED) {
        row->stage = STAGE_MEASURED; /* fix_examine() screens by itself */
        row->score.is_out = s->rows.is_spent
            = search->events >= search->request.budget || budget_is_spent(search->budget);
        search->spent |= s->rows.is_spent;
        if (!s->rows.is_spent && !fix_of_row(search, &s->rows, row, failure))
            return false;
        if (row->data == NULL)
            return true;
        const bool good = judge(s, row->data, &row->score);
        row->size += size_of_lost_time(search, row->data);
        return good;
    }
    struct fix *c = row->data;
    const bool is_needless = waits_for_remedies(search, c) && waits_needlessly(s, c);
    const bool is_advice = !is_needless && c->evaluation.rating >= RATING_TRADE_OFF;
    if (is_advice && search->retest != NULL && !search->retest(search->context, c, failure))
        return false;
    row->score.is_out = is_needless || retests_refute(&c->last);
    return true;
}

/* ---- One round ------------------------------------------------------------------------------- */

/* Members that differ can make even a normal failover slow. Other settings of the user are suspects
 * only if something is not normal. */
static void list_moves(struct state *s)
{
    struct fix_search *search = s->search;
    const uint32_t to_fix = impact_abnormal_problems(&search->present->impact, &search->weights);
    if (search->is_normal && search->request.limit_count == 0)
        search_add_move(&s->rows, search->suspects.equal);
    for (unsigned kind = search->is_normal ? REMEDY_ADDS : 0; kind <= REMEDY_GROWS; kind++)
        fix_add_remedies(search, &s->rows, kind, to_fix);
    if (!search->request.no_waiting)
        fix_add_timeouts(search, &s->rows);
    if (!search->is_normal && search->overlap.at == 0)
        fix_add_remedies(search, &s->rows, REMEDY_WEAKENS, to_fix);
}

/* If a setting is the cause, other remedies only hide it. */
static bool try_other_remedies(struct state *s, const struct search_row *best)
{
    const bool has_cause = best->score.missed == 0 && fix_causes(best->data) != NULL;
    for (size_t i = 0; s->search->request.thorough && !has_cause && i < s->rows.move_count; i++) {
        const struct remedy alone = remedies_join(&s->rows.present.remedy, s->rows.moves[i]);
        struct search_row *row;
        if (alone.kind == REMEDY_ADDS && alone.factor == 0
            && !search_try(&s->rows, &alone, STAGE_SCREENED, &row, s->failure))
            return false;
    }
    return true;
}

/* After the best one come the remedies that help alone, and one candidate with longer timeouts. */
static bool is_alternative(const struct fix_search *search, const struct fix *c)
{
    const struct remedy *r = c->remedies[0];
    bool is_new = c->evaluation.rating >= RATING_TRADE_OFF && !fix_grows(c);
    for (unsigned i = 0; i < search->count; i++) {
        const struct fix *listed = search->list[i];
        is_new &= r == NULL ? !listed->waits : r != listed->remedies[0] && r != listed->remedies[1];
    }
    return is_new && (r == NULL || (r->kind > REMEDY_WARNED && c->moves->parts[1] == NULL));
}

static bool find_fixes(struct state *s)
{
    struct fix_search *search = s->search;
    struct search_row *best;
    s->rows = fix_rows_of(search);
    s->rows.measure = measure;
    s->rows.context = s;
    s->rows.present.score = goals_judge_problem((struct problem_effect){.left = 1});
    list_moves(s);
    if (!search_steps(&s->rows, &s->rows.present, &best, s->failure))
        return false;
    while (best != NULL && search->count < FIXES_MAX
           && ((struct fix *) best->data)->evaluation.rating >= RATING_TRADE_OFF) {
        search->list[search->count++] = best->data;
        search->note = search->note == best->data ? NULL : search->note;
        if (search->count == 1 && !try_other_remedies(s, best))
            return false;
        for (struct search_row *row = &s->rows.present; row != NULL; row = row->next)
            row->score.is_out
                = row->score.is_out || row == best || !is_alternative(search, row->data);
        if (!search_next(&s->rows, INFINITY, &best, s->failure))
            return false;
    }
    return true;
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
    search->note = NULL;
    search->count = 0;
    for (struct fix *c = search->present; c != NULL; c = c->next)
        c->evaluation = (struct evaluation){RATING_NOTHING, .left = 1};
    name_problem(search);
    if (search->problem < PROBLEM_COUNT && !find_fixes(s))
        return false;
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
    if (search->problem == PROBLEM_COUNT)
        return true;
    if (!fix_of_defaults(search, &c, failure)
        || (c != NULL && !fix_examine(search, c, true, failure)))
        return false;
    if (c == NULL || c->problems.runs == 0)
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

bool fix_search_continue(struct fix_search *search, struct failure *failure)
{
    struct state s = {search, .failure = failure};
    if (!search->is_measured)
        return true;
    if (!search_all(&s)) {
        if (!budget_optional(search->budget, PART_FIXES, false, failure))
            return false;
        search->uncertainty = UNCERTAINTY_BUDGET;
    }
    if (search->count > 0 && fidelity_lacks_settings(search, search->list[0])) {
        search->withheld = search->list[0];
        search->uncertainty = UNCERTAINTY_OBSERVED;
        search->count = 0;
    }
    fix_search_decide(search);
    if (fix_search_best(search) == NULL || fix_causes(search->list[0]) == NULL)
        return true;
    return budget_optional(search->budget, PART_FIXES,
                           fix_measure_risk(search, search->list[0], failure), failure);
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
    sim_assert(!scenario_draws(scenario));
    if ((tune_has_space(scenario) || request->limit_count > 0)
        && !tune_space_open(&search->space, scenario, request->limits, request->limit_count,
                            failure))
        return false;
    if (!stalls_open(&search->stalls, scenario))
        return failure_set(failure, "out of memory");
    if (!list_remedies(search, failure)
        || !fix_with_changes(search, &(struct fix_changes){0}, &present, failure))
        return false;
    if (present == NULL)
        return failure_set(failure, "out of memory");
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
    for (struct fix *c = search->present; c != NULL; c = c->next) {
        testbed_close(&c->testbed);
        scenario_free(c->scenario);
    }
    stalls_close(&search->stalls);
    arena_free(&search->arena);
    search->present = NULL;
}
