#include "analysis/advice/cure/cure.h"

#include <math.h>

#include "analysis/advice/cure/measure.h"
#include "analysis/base/origins.h"
#include "scenarios/language/read/assumed.h"

#define MARGIN 1.5 /* the next fault may last so many times as long */
#define STEPS_MAX 24u
#define OBSERVED_FACTOR 2.5
#define PROGRAM_SLOWNESS 30 /* an event in another process takes at least so many times as long */

struct search {
    struct cures *cures;
    struct remedy *remedies;
    struct tune_point steps[STEPS_MAX]; /* ever longer timeouts */
    unsigned step_count;
    struct cure *best; /* so far, also if it is worth little; or NULL */
    struct failure *failure;
};

/* ---- Candidates ------------------------------------------------------------------------------ */

/* Round factors up to the ceiling, or to the limit of --vary. */
static void list_steps(struct search *s)
{
    static const double factors[] = {1.5, 2, 3, 5, 7, 10};
    const size_t each = sizeof factors / sizeof *factors;
    const double limit = tune_stretch_limit(&s->cures->space);
    const double top = limit > 0 ? limit : s->cures->ceiling.factor;
    for (size_t i = 0; top > 1.05 && s->step_count < STEPS_MAX; i++) {
        const size_t decade = i / each;
        const double factor = factors[i % each] * pow(10, (double) decade);
        const bool last = factor > top / 1.1;
        s->steps[s->step_count++] = (struct tune_point){.stretch = last ? top : factor};
        if (last)
            break;
    }
}

static bool is_complete(const struct cure *c, enum rating rating)
{
    return c != NULL && c->verdict.rating >= rating && c->verdict.left <= CURE_EQUAL;
}

static bool is_note(const struct cure *c)
{
    return c->remedies[0] != NULL && c->remedies[0]->is_note;
}

/* *tried is NULL if the candidate cannot be had. */
static bool try(struct search *s, const struct cure *base, const struct remedy *remedy,
                const struct tune_point *point, struct cure **tried)
{
    struct cures *cures = s->cures;
    *tried = NULL;
    cures->spent |= cures->events >= cures->request.budget;
    if (!cures->spent && !cure_make(cures, base, remedy, point, tried, s->failure))
        return false;
    struct cure *c = *tried = *tried == cures->present ? NULL : *tried;
    if (c == NULL)
        return true;
    progress_say(cures->request.progress, "trying %.60s", c->changes.list[0].key);
    if (!cure_examine(cures, c, true, s->failure))
        return false;
    if (is_note(c)) {
        if (cures->note == NULL && c->verdict.rating == RATING_CURE)
            cures->note = c;
    } else if (c->verdict.rating >= RATING_LITTLE
               && (s->best == NULL || cure_is_better(&c->verdict, &s->best->verdict))) {
        s->best = c;
    }
    return true;
}

static bool try_remedies(struct search *s, const struct cure *base)
{
    const struct cures *cures = s->cures;
    const uint32_t problems = impact_problems(&cures->present->impact, &cures->weights);
    for (const struct remedy *r = s->remedies; r != NULL; r = r->next) {
        const bool done = is_complete(s->best, RATING_CURE);
        struct cure *c;
        if ((r->meant_for & problems) == 0 || (r->is_note && (base != NULL || done))
            || (done && (base != NULL || !cures->request.thorough)))
            continue;
        if (!try(s, base, r, NULL, &c))
            return false;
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

/* The next fault may be longer than those that the user has seen. So the first step wins that also
 * copes with longer faults, or else the last one that is worth as much. */
static bool add_margin(struct search *s)
{
    struct cures *cures = s->cures;
    struct cure *const first = s->best;
    if (first == NULL || !first->waits || first->verdict.rating < RATING_TRADE
        || !has_lengths(first->scenario))
        return true;
    const bool as_year = cures->plan.as_year;
    double least = INFINITY;
    for (unsigned i = 0; i < s->step_count; i++) {
        struct cure *c;
        double left;
        if (s->steps[i].stretch < first->point.stretch)
            continue;
        if (!cure_make(cures, first, NULL, &s->steps[i], &c, s->failure))
            return false;
        if (c == NULL || c == cures->present)
            continue;
        if (!cure_try_longer(cures, c, MARGIN, &left, s->failure))
            return false;
        const bool holds = left <= first->verdict.left + CURE_EQUAL;
        if (left > least - CURE_EQUAL && !holds)
            continue;
        if (c != first && !cure_examine(cures, c, true, s->failure))
            return false;
        if (cure_is_better(&first->verdict, &c->verdict))
            return true;
        s->best = c;
        least = left;
        c->margin = holds && !as_year && is_complete(c, RATING_TRADE) ? MARGIN : 0;
        if (holds || cures->events >= 2 * cures->request.budget)
            return true;
    }
    return true;
}

/* ---- The search ------------------------------------------------------------------------------ */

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
        if (c == s->best || c->verdict.rating < RATING_TRADE || is_note(c))
            continue;
        if (c->remedies[0] == NULL
            && (waiting == NULL || cure_is_better(&c->verdict, &waiting->verdict)))
            waiting = c;
        const bool is_part
            = c->remedies[0] == s->best->remedies[0] || c->remedies[0] == s->best->remedies[1];
        if (c->remedies[0] != NULL && c->remedies[1] == NULL && !c->waits && !is_part
            && cures->count < CURES_MAX - 1)
            cures->list[cures->count++] = c;
    }
    if (waiting != NULL && !s->best->waits)
        cures->list[cures->count++] = waiting;
}

static void name_problem(struct cures *cures)
{
    struct impact *impact = &cures->present->impact;
    uint32_t problems = impact_problems(impact, &cures->weights);
    problems &= cures->request.only != 0 ? cures->request.only : problems;
    for (cures->problem = 0; cures->problem < HARM_COUNT && (problems >> cures->problem & 1) == 0;)
        cures->problem++;
    cures->of_crash = cures->problem == HARM_STAYS_DOWN && impact->of[HARM_STAYS_DOWN] == 0;
}

static bool search_round(struct search *s)
{
    struct cures *cures = s->cures;
    s->best = cures->note = NULL;
    for (struct cure *c = cures->present; c != NULL; c = c->next)
        c->verdict = (struct cure_verdict){RATING_NOTHING, .left = 1};
    name_problem(cures);
    if (cures->problem < HARM_COUNT) {
        if (!try_remedies(s, NULL))
            return false;
        const struct cure *remedy = s->best;
        /* A change that survives less does so with any other change, too. */
        const bool combines = remedy != NULL && !is_complete(remedy, RATING_TRADE);
        if ((combines && !try_remedies(s, remedy))
            || (!cures->of_crash
                && (!try_steps(s, NULL) || (combines && !try_steps(s, remedy)) || !add_margin(s))))
            return false;
    }
    list_cures(s);
    cures->ruling = cure_rule(&cures->present->impact, &cures->weights,
                              cures->count > 0 ? &cures->list[0]->verdict : NULL);
    if (cures->spent && cures->count == 0)
        cures->doubt = DOUBT_BUDGET;
    return true;
}

/* A single replica cannot outlive a crash, whatever its settings. That must not hide the cure for
 * the scenario's own faults. */
static bool search_beside_crash(struct search *s)
{
    struct cures *cures = s->cures;
    if (!search_round(s))
        return false;
    if (!cures->of_crash || cures->count > 0 || cures->present->impact.of[HARM_OUTAGE] == 0)
        return true;
    struct cure *const note = cures->note;
    cures->weights.asks_crash = false;
    if (!search_round(s))
        return false;
    if (cures_best(cures) != NULL)
        return true;
    cures->weights.asks_crash = true;
    cures->doubt = DOUBT_NONE;
    cures->count = 0;
    cures->note = note;
    name_problem(cures);
    cures->ruling = CURE_NO_CURE;
    return true;
}

static enum doubt doubt_of(const struct cures *cures)
{
    const struct observed *logs = &scenario_provenance(cures->request.scenario)->observed;
    const struct cure *now = cures->present;
    const double changes = now->impact.of[HARM_LEADER_CHANGES], seen = logs->changes;
    if (logs->has_changes && !cures->request.is_trial
        && (changes < seen / OBSERVED_FACTOR || changes > OBSERVED_FACTOR * seen + 1))
        return DOUBT_OBSERVED;
    if (!cures->request.is_trial
        && (OBSERVED_FACTOR * now->impact.of[HARM_OUTAGE] + 1 < (double) logs->no_leader / 1e9
            || OBSERVED_FACTOR * now->impact.of[HARM_TWO_WRITERS]
                   < (double) logs->two_leaders / 1e9))
        return DOUBT_OBSERVED;
    if (cures->problem >= HARM_OUTAGE || cures->of_crash)
        return DOUBT_NONE;
    const uint64_t shown = now->harms.of[cures->problem].runs;
    return shown < CURE_EVIDENCE && shown < now->harms.runs ? DOUBT_RARE : DOUBT_NONE;
}

/* Rare long hiccups decide what drawn hiccups cost, and a few runs do not meet them. */
static bool search_all(struct search *s)
{
    struct cures *cures = s->cures;
    const struct scenario *scenario = cures->request.scenario;
    const bool weighs = cures->request.thorough && stalls_have_rates(&cures->stalls);
    name_problem(cures);
    cures->doubt = doubt_of(cures);
    if (cures->doubt == DOUBT_OBSERVED || (cures->doubt == DOUBT_RARE && !weighs))
        return true;
    const bool by_runs = !weighs || scenario->fault_count + scenario->chaos.faults > 0
                         || (cures->problem < HARM_OUTAGE && cures->doubt == DOUBT_NONE);
    cures->doubt = DOUBT_NONE;
    if (by_runs && !search_beside_crash(s))
        return false;
    if (!weighs || cures->ruling != CURE_KEEP || cures->count > 0 || cures->spent)
        return true;
    return cure_turn_to_year(cures, s->failure) && search_round(s);
}

bool cures_find(struct cures *cures, const struct cure_request *request, struct failure *failure)
{
    const struct scenario *scenario = request->scenario;
    struct search s = {cures, .failure = failure};
    struct cure *present;
    *cures = (struct cures){.request = *request, .problem = HARM_COUNT};
    cures->request.failures = request->failures > 0 ? request->failures : CURE_FAILURES;
    const struct plugin_origin *origin = plugin_origin_of(scenario);
    if (origin != NULL && origin->program != NULL)
        cures->request.budget /= PROGRAM_SLOWNESS;
    if (scenario_draws(scenario)) {
        cures->ruling = CURE_CANNOT_TELL;
        cures->doubt = DOUBT_DRAWS;
        return true;
    }
    if ((tune_has_space(scenario) || request->limit_count > 0)
        && !tune_space_open(&cures->space, scenario, request->limits, request->limit_count,
                            failure))
        return false;
    if (!stalls_open(&cures->stalls, scenario))
        return failure_set(failure, "out of memory");
    cures->ceiling = ceiling_of(scenario, &cures->space);
    if (!request->no_waiting)
        list_steps(&s);
    if ((request->limit_count == 0
         && !remedies_read(scenario, &cures->space, &cures->arena, &s.remedies, failure))
        || !cure_make(cures, NULL, NULL, NULL, &present, failure)
        || !cure_measure_present(cures, failure) || !search_all(&s))
        return false;
    if (cures->doubt != DOUBT_NONE)
        cures->ruling = CURE_CANNOT_TELL;
    return true;
}

void cures_close(struct cures *cures)
{
    for (struct cure *c = cures->present; c != NULL; c = c->next) {
        testbed_close(&c->testbed);
        scenario_free(c->measured);
        scenario_free(c->scenario);
    }
    stalls_close(&cures->stalls);
    arena_free(&cures->arena);
    cures->present = NULL;
}
