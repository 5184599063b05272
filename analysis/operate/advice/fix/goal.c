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
    struct search rows;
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
    struct fix *c;
    *met = false;
    return fix_of_defaults(search, &c, failure)
           && (c == NULL || meets(search, goal, c, met, failure));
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

static bool measure(void *context, struct search_row *row, struct failure *failure)
{
    struct attempt *a = context;
    struct fix_search *search = a->search;
    bool met = false, harmless = false;
    if (row->stage == STAGE_SCREENED && !fix_of_row(search, &a->rows, row, failure))
        return false;
    struct fix *c = row->data;
    if (c == NULL)
        return true;
    if (row->stage == STAGE_VERIFIED) {
        const bool good = search->retest(search->context, c, failure);
        row->score.is_out = c->last.result == RETEST_ADDS_PROBLEM;
        return good;
    }
    bool good = fix_allows_split_brain(search, c) || meets(search, a->goal, c, &met, failure);
    good = good && (!met || is_harmless(search, c, &harmless, failure));
    good = good && (!harmless || fix_measure_risk(search, c, failure));
    c->is_too_costly = !good;
    row->stage = STAGE_MEASURED;
    row->score.is_out = !good || !harmless;
    return budget_optional(search->budget, PART_FIXES, good, failure);
}

static double distance_in_runs(const struct fix_search *search, const struct fix *c)
{
    const struct goal_score score = goals_judge_problem(
        fix_effect_of(&search->present->impact, &search->weights, &c->evaluation));
    return score.distance + score.cost;
}

/* The upper end stays closest to the user's values. But if the defaults do clearly better under the
 * scenario's faults, the next `tune` would only recommend those. */
static bool prefer_defaults(struct attempt *a, struct search_row **best, struct failure *failure)
{
    struct fix_search *search = a->search;
    const double distance = distance_in_runs(search, (*best)->data);
    struct search_row *restored;
    (*best)->score.is_out = true;
    a->rows.move_count = 0;
    fix_add_remedies(search, &a->rows, REMEDY_RESTORES, UINT32_MAX);
    if (!search_steps(&a->rows, &a->rows.present, &restored, failure))
        return false;
    if (restored != NULL && distance_in_runs(search, restored->data) < distance - FIX_EQUAL)
        *best = restored;
    return true;
}

bool goal_search(struct fix_search *search, const struct fix_goal *goal, struct fix *const *others,
                 size_t count, struct fix **found, struct failure *failure)
{
    struct attempt a = {search, goal, fix_rows_of(search)};
    struct search_row *best = NULL;
    a.rows.measure = measure;
    a.rows.context = &a;
    a.rows.present.score.is_out = true;
    for (size_t i = 0; i < count; i++) {
        if (!search_try(&a.rows, others[i]->moves, STAGE_VERIFIED, &best, failure))
            return false;
        *found = best->data;
        if (!best->score.is_out)
            return true;
    }
    const bool is_range = goal->kind == GOAL_RANGE && search->request.limit_count == 0;
    for (unsigned i = 0; is_range && i < 2; i++)
        search_add_move(&a.rows, range_upper_end(&search->range, &search->suspects,
                                                 i == 0 ? &search->space : NULL, &search->arena));
    fix_add_remedies(search, &a.rows, REMEDY_RESTORES, UINT32_MAX);
    fix_add_remedies(search, &a.rows, REMEDY_ADDS, UINT32_MAX);
    fix_add_timeouts(search, &a.rows);
    fix_add_remedies(search, &a.rows, REMEDY_WARNED, UINT32_MAX);
    fix_add_remedies(search, &a.rows, REMEDY_WEAKENS, UINT32_MAX);
    if (!search_steps(&a.rows, &a.rows.present, &best, failure))
        return false;
    const bool has_faults = search->is_measured && search->weights.faults >= 1;
    if (best != NULL && is_range && has_faults && !prefer_defaults(&a, &best, failure))
        return false;
    *found = best != NULL ? best->data : NULL;
    return true;
}
