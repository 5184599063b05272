#include "analysis/advice/cure/goal.h"

#include <math.h>
#include <string.h>

#include "analysis/advice/cure/measure.h"
#include "analysis/advice/testbed/ride_out.h"
#include "analysis/base/builder.h"

#include "scenarios/language/read/catalog.h"

/* The options that say how often a leader shows that it lives. The first one that an algorithm
 * has counts. */
static const struct {
    const char *option;
    unsigned share; /* of the option's time */
    bool is_lease;
} renewals[] = {
    {"retry_period", 1, true},        {"loop_wait", 1, true},        {"session_timeout", 3, true},
    {"heartbeat_interval", 1, false}, {"advert_int", 1, false},      {"fetch_max_wait", 1, false},
    {"tick_time", 2, false},          {"commit_interval", 1, false}, {"heartbeat_delay", 1, false},
    {"heartbeat_timeout", 5, false},
};

struct attempt {
    struct cures *cures;
    const struct cure_goal *goal;
    struct cure **found;
    struct failure *failure;
};

/* ---- Goals ----------------------------------------------------------------------------------- */

struct renewal renewal_of(const struct scenario *scenario)
{
    struct renewal r = {0};
    for (size_t i = 0; i < sizeof renewals / sizeof *renewals && r.seconds == 0; i++) {
        const char *name = renewals[i].option;
        const struct field *option = catalog_option(scenario->algorithm, name, strlen(name));
        if (option == NULL || option->type != FIELD_DURATION)
            continue;
        for (node_id id = 0; id < scenario->nodes; id++) {
            sim_ns time;
            memcpy(&time, (const char *) scenario->configs[id] + option->offset, sizeof time);
            r.seconds = fmax(r.seconds, (double) time / 1e9 / renewals[i].share);
        }
        r.is_lease = renewals[i].is_lease;
    }
    /* ZooKeeper's clients outlast exactly one ping, less a round trip. A measurement must not turn
     * that into chance. */
    r.to_outlast = 0.95 * r.seconds;
    r.hiccup = r.is_lease && scenario->services > 0 ? HICCUP_STORE : HICCUP_CUT;
    return r;
}

static bool has_warning(const struct scenario *s, const struct advice_kind *kind)
{
    struct advice_list list = {.skipped = ~kind->topic};
    struct warning w;
    bool found = false;
    advice_add(&list, s, true);
    for (size_t i = 0; i < list.count; i++)
        found |= advice_warning(&list, i, &w) && w.kind == kind && w.basis != BASIS_COUNT;
    advice_clear(&list);
    return found;
}

static bool meets(struct cures *cures, const struct cure_goal *goal, struct cure *c, bool *met,
                  struct failure *failure)
{
    const struct renewal renewal = renewal_of(c->scenario);
    switch (goal->kind) {
    case GOAL_RANGE:
        *met = range_place_of(&cures->range, c->scenario) == RANGE_INSIDE;
        return true;
    case GOAL_WARNING:
        *met = !has_warning(c->scenario, goal->warning);
        return true;
    case GOAL_RENEWAL:
        return cure_open_testbed(cures, c, failure)
               && ride_out_holds(&c->testbed, c->testbed.hiccups[renewal.hiccup],
                                 renewal.to_outlast, ride_out_phases(&c->testbed), met, failure);
    case GOAL_NONE:
        break;
    }
    sim_unreachable();
}

bool goal_is_met_by_defaults(struct cures *cures, const struct cure_goal *goal, bool *met,
                             struct failure *failure)
{
    struct cure *c = NULL;
    *met = false;
    if (cures->suspects.defaults != NULL
        && !cure_make(cures, NULL, cures->suspects.defaults, NULL, &c, failure))
        return false;
    return c == NULL || c == cures->present || meets(cures, goal, c, met, failure);
}

bool goal_is_met_by(struct cures *cures, const struct cure_goal *goal,
                    const struct cure_changes *changes, bool *met, struct failure *failure)
{
    struct cure *c;
    if (!cure_with_changes(cures, changes, &c, failure))
        return false;
    *met = c != NULL;
    return c == NULL
           || budget_forgive(cures->budget, PART_RETEST, meets(cures, goal, c, met, failure),
                             failure);
}

/* ---- The search ------------------------------------------------------------------------------ */

/* If the present settings were too costly to run, a working failover must do as evidence. */
static bool is_harmless(struct cures *cures, struct cure *c, bool *harmless,
                        struct failure *failure)
{
    if (!cure_try_failovers(cures, c, failure)
        || (cures->is_measured && !cure_examine(cures, c, false, failure)))
        return false;
    *harmless = c->testbed.elects;
    if (cures->is_measured)
        *harmless = c->verdict.rating != RATING_HARMFUL && c->verdict.drawback != DRAWBACK_CRASH
                    && c->verdict.drawback != DRAWBACK_UNHEALTHY;
    return true;
}

static bool try(const struct attempt *a, const struct cure *base, const struct remedy *remedy,
                const struct tune_point *point)
{
    struct cures *cures = a->cures;
    struct cure *c = NULL;
    bool met = false, harmless = false;
    if (*a->found == NULL && !cure_make(cures, base, remedy, point, &c, a->failure))
        return false;
    const bool is_new = c != NULL && c != cures->present && !c->is_too_costly;
    if (!is_new || c->last.result == RETEST_ADDS_HARM || !cure_is_sensible(cures, c))
        return true;
    const bool good = meets(cures, a->goal, c, &met, a->failure)
                      && (!met || is_harmless(cures, c, &harmless, a->failure))
                      && (!harmless || cure_measure_risk(cures, c, a->failure));
    c->is_too_costly = !good;
    if (good && harmless)
        *a->found = c;
    return budget_forgive(cures->budget, PART_CURES, good, a->failure);
}

static bool try_remedies(const struct attempt *a, const struct cure *base, enum remedy_kind kind)
{
    for (const struct remedy *r = a->cures->remedies.first; r != NULL; r = r->next)
        if (r->kind == kind && !try(a, base, r, NULL))
            return false;
    return true;
}

static bool try_upper_end(const struct attempt *a, const struct tune_space *space)
{
    struct cures *cures = a->cures;
    const struct remedy *end
        = range_upper_end(&cures->range, &cures->suspects, space, &cures->arena);
    return end == NULL || cures->request.limit_count > 0 || try(a, NULL, end, NULL);
}

/* The upper end keeps as much as possible of what the user has chosen. But if the scenario's own
 * faults cost clearly less with the defaults, the next answer would only ask for those. */
static bool try_range(const struct attempt *a)
{
    struct cure *restored = NULL;
    if (!try_upper_end(a, &a->cures->space) || !try_upper_end(a, NULL))
        return false;
    if (*a->found == NULL || !a->cures->is_measured || a->cures->weights.faults < 1)
        return true;
    if (!try_remedies(&(struct attempt){a->cures, a->goal, &restored, a->failure}, NULL,
                      REMEDY_RESTORES))
        return false;
    if (restored != NULL && cure_is_better(&restored->verdict, &(*a->found)->verdict))
        *a->found = restored;
    return true;
}

/* The mistake can hide a second one, which shows as a harm of each cure. */
static bool try_pairs(const struct attempt *a)
{
    struct cure *base = NULL;
    const struct remedy *defaults = a->cures->suspects.defaults;
    if (*a->found != NULL || defaults == NULL || a->cures->request.limit_count > 0)
        return true;
    return cure_make(a->cures, NULL, defaults, NULL, &base, a->failure)
           && try_remedies(a, base, REMEDY_ADDS) && try_remedies(a, base, REMEDY_WEAKENS);
}

bool goal_try(struct cures *cures, const struct cure_goal *goal, const struct cure *other,
              struct cure **found, struct failure *failure)
{
    return try(&(struct attempt){cures, goal, found, failure}, other, NULL, NULL);
}

bool goal_search(struct cures *cures, const struct cure_goal *goal, struct cure **found,
                 struct failure *failure)
{
    const struct attempt a = {cures, goal, found, failure};
    struct tune_point steps[CURE_STEPS_MAX];
    if ((goal->kind == GOAL_RANGE && !try_range(&a)) || !try_remedies(&a, NULL, REMEDY_RESTORES)
        || !try_remedies(&a, NULL, REMEDY_ADDS))
        return false;
    for (unsigned i = 0, count = cure_list_steps(cures, steps); i < count; i++)
        if (!try(&a, NULL, NULL, &steps[i]))
            return false;
    return try_remedies(&a, NULL, REMEDY_WARNED) && try_remedies(&a, NULL, REMEDY_WEAKENS)
           && try_pairs(&a) && arena_check(&cures->arena, failure);
}
