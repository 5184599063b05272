#include "analysis/operate/advice/fix/goal.h"

#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/operate/advice/fix/measure.h"
#include "analysis/operate/advice/testbed/tolerance.h"

#include "scenarios/language/read/catalog.h"

/* The options for the heartbeat or lease renewal interval. The first one that an algorithm has is
 * used. */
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
    struct fix_search *search;
    const struct fix_goal *goal;
    struct fix **found;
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
    /* ZooKeeper's clients tolerate exactly one ping less a round trip. The margin keeps measurement
     * noise from deciding that case. */
    r.to_outlast = 0.95 * r.seconds;
    r.stall = r.is_lease && scenario->services > 0 ? STALL_STORE : STALL_PARTITION;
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

static bool meets(struct fix_search *search, const struct fix_goal *goal, struct fix *c, bool *met,
                  struct failure *failure)
{
    const struct renewal renewal = renewal_of(c->scenario);
    switch (goal->kind) {
    case GOAL_RANGE:
        *met = range_place_of(&search->range, c->scenario) == RANGE_INSIDE;
        return true;
    case GOAL_WARNING:
        *met = !has_warning(c->scenario, goal->warning);
        return true;
    case GOAL_RENEWAL:
        return fix_open_testbed(search, c, failure)
               && tolerance_holds(&c->testbed, c->testbed.stalls[renewal.stall], renewal.to_outlast,
                                  tolerance_phases(&c->testbed), met, failure);
    case GOAL_NONE:
        break;
    }
    sim_unreachable();
}

bool goal_is_met_by_defaults(struct fix_search *search, const struct fix_goal *goal, bool *met,
                             struct failure *failure)
{
    struct fix *c = NULL;
    *met = false;
    if (search->suspects.defaults != NULL
        && !fix_make(search, NULL, search->suspects.defaults, NULL, &c, failure))
        return false;
    return c == NULL || c == search->present || meets(search, goal, c, met, failure);
}

bool goal_is_met_by(struct fix_search *search, const struct fix_goal *goal,
                    const struct fix_changes *changes, bool *met, struct failure *failure)
{
    struct fix *c;
    if (!fix_with_changes(search, changes, &c, failure))
        return false;
    *met = c != NULL;
    return c == NULL
           || budget_optional(search->budget, PART_RETEST, meets(search, goal, c, met, failure),
                              failure);
}

/* ---- The search ------------------------------------------------------------------------------ */

/* If the present settings were too costly to run, a successful election is the only evidence. */
static bool is_harmless(struct fix_search *search, struct fix *c, bool *harmless,
                        struct failure *failure)
{
    if (!fix_try_failovers(search, c, failure)
        || (search->is_measured && !fix_examine(search, c, false, failure)))
        return false;
    *harmless = c->testbed.elects;
    if (search->is_measured)
        *harmless = c->evaluation.rating != RATING_HARMFUL
                    && c->evaluation.drawback != DRAWBACK_CRASH
                    && c->evaluation.drawback != DRAWBACK_UNHEALTHY;
    return true;
}

static bool try(const struct attempt *a, const struct fix *base, const struct remedy *remedy,
                const struct tune_point *point)
{
    struct fix_search *search = a->search;
    struct fix *c = NULL;
    bool met = false, harmless = false;
    if (*a->found == NULL && !fix_make(search, base, remedy, point, &c, a->failure))
        return false;
    const bool is_new = c != NULL && c != search->present && !c->is_too_costly;
    if (!is_new || !fix_is_sensible(search, c))
        return true;
    if (c->last.result == RETEST_ADDS_PROBLEM || fix_allows_split_brain(search, c))
        return true;
    const bool good = meets(search, a->goal, c, &met, a->failure)
                      && (!met || is_harmless(search, c, &harmless, a->failure))
                      && (!harmless || fix_measure_risk(search, c, a->failure));
    c->is_too_costly = !good;
    if (good && harmless)
        *a->found = c;
    return budget_optional(search->budget, PART_FIXES, good, a->failure);
}

static bool try_remedies(const struct attempt *a, const struct fix *base, enum remedy_kind kind)
{
    for (const struct remedy *r = a->search->remedies.first; r != NULL; r = r->next)
        if (r->kind == kind && !try(a, base, r, NULL))
            return false;
    return true;
}

static bool try_upper_end(const struct attempt *a, const struct tune_space *space)
{
    struct fix_search *search = a->search;
    const struct remedy *end
        = range_upper_end(&search->range, &search->suspects, space, &search->arena);
    return end == NULL || search->request.limit_count > 0 || try(a, NULL, end, NULL);
}

/* The upper end stays closest to the user's values. But if the defaults do clearly better under the
 * scenario's faults, the next `tune` would only recommend those. */
static bool try_range(const struct attempt *a)
{
    struct fix *restored = NULL;
    if (!try_upper_end(a, &a->search->space) || !try_upper_end(a, NULL))
        return false;
    if (*a->found == NULL || !a->search->is_measured || a->search->weights.faults < 1)
        return true;
    if (!try_remedies(&(struct attempt){a->search, a->goal, &restored, a->failure}, NULL,
                      REMEDY_RESTORES))
        return false;
    if (restored != NULL && fix_is_better(&restored->evaluation, &(*a->found)->evaluation))
        *a->found = restored;
    return true;
}

/* One misconfiguration can mask a second one, which makes each single fix look harmful. */
static bool try_pairs(const struct attempt *a)
{
    struct fix *base = NULL;
    const struct remedy *defaults = a->search->suspects.defaults;
    if (*a->found != NULL || defaults == NULL || a->search->request.limit_count > 0)
        return true;
    return fix_make(a->search, NULL, defaults, NULL, &base, a->failure)
           && try_remedies(a, base, REMEDY_ADDS) && try_remedies(a, base, REMEDY_WEAKENS);
}

bool goal_try(struct fix_search *search, const struct fix_goal *goal, const struct fix *other,
              struct fix **found, struct failure *failure)
{
    return try(&(struct attempt){search, goal, found, failure}, other, NULL, NULL);
}

bool goal_search(struct fix_search *search, const struct fix_goal *goal, struct fix **found,
                 struct failure *failure)
{
    const struct attempt a = {search, goal, found, failure};
    struct tune_point steps[FIX_STEPS_MAX];
    if ((goal->kind == GOAL_RANGE && !try_range(&a)) || !try_remedies(&a, NULL, REMEDY_RESTORES)
        || !try_remedies(&a, NULL, REMEDY_ADDS))
        return false;
    for (unsigned i = 0, count = fix_list_steps(search, steps); i < count; i++)
        if (!try(&a, NULL, NULL, &steps[i]))
            return false;
    return try_remedies(&a, NULL, REMEDY_WARNED) && try_remedies(&a, NULL, REMEDY_WEAKENS)
           && try_pairs(&a) && arena_check(&search->arena, failure);
}
