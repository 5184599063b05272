#include "analysis/adviser/candidates.h"

#include <math.h>
#include <string.h>

#include "analysis/adviser/rates.h"
#include "analysis/adviser/testbed/work.h"
#include "analysis/adviser/thresholds.h"
#include "analysis/base/array.h"
#include "analysis/rate/everyday.h"
#include "analysis/record/origins.h"
#include "analysis/settings/layouts.h"
#include "analysis/settings/suspects.h"
#include "sim/assert.h"
#include "sim/cluster/times.h"

/* ---- Adjustments ----------------------------------------------------------------------------- */

static bool sets(const struct fix *r, const char *key)
{
    return fix_changes_value(&r->changes, key) != NULL;
}

static bool is_layout(const struct fix *r)
{
    return r->kind == FIX_GROWS || sets(r, "cluster.regions") || sets(r, "cluster.machines");
}

/* Aim: a setting on which other things depend moves only if no other one helps, or if its value is
 * the misconfiguration. */
static void note_side_effects(const struct value_ranges *ranges, struct adjustment *adjustment)
{
    for (const struct value_range *one = ranges->all; one < ranges->all + ranges->count; one++) {
        if (!sets(&adjustment->fix, one->setting.key))
            continue;
        const struct tune_setting *setting = tune_setting_of(&ranges->space, one->setting.key);
        const bool is_sensible = one->present >= one->low && one->present <= one->high;
        adjustment->is_last_resort |= setting != NULL && setting->is_on_request && is_sensible;
        if (adjustment->fix.cost == NULL)
            adjustment->fix.cost = one->cost;
    }
}

/* A fix without changes waits for the settings to which it applies. */
static void add_adjustment(struct advice_search *search, struct adjustment adjustment)
{
    const bool has_changes = adjustment.fix.changes.count > 0;
    note_side_effects(&search->bench.ranges, &adjustment);
    bool is_new = has_changes || adjustment.fix.recipe != RECIPE_NONE;
    for (size_t i = 0; i < search->adjustment_count && is_new && has_changes; i++)
        is_new
            = !fix_changes_are_equal(&search->adjustments[i].fix.changes, &adjustment.fix.changes);
    if (is_new)
        ARRAY_APPEND(&search->arena, search->adjustments, search->adjustment_count, adjustment);
}

static bool may_try(const struct advice_search *search, const struct fix *r)
{
    const struct value_ranges *ranges = &search->bench.ranges;
    const struct plugin_origin *origin = plugin_origin_of(search->bench.scenario);
    /* A program's own files may list the members, and a server has its own clients. */
    const bool is_program = origin != NULL && origin->program != NULL;
    if (is_program && (is_layout(r) || (origin->is_server && sets(r, "workload.guard"))))
        return false;
    const bool is_in_range
        = ranges->count > 0 && !ranges->all[0].is_off && sets(r, ranges->all[0].setting.key);
    return !is_in_range;
}

/* Aim: the smallest step. New code, a new version or a lost protection costs more than a
 * setting, and new members cost more than moving one. */
static struct adjustment adjustment_of(const struct fix *r)
{
    const bool needs_code = sets(r, "workload.guard") && r->kind != FIX_RESTORES;
    const bool is_costly = needs_code || sets(r, "system") || r->kind == FIX_WEAKENS;
    const double price = sets(r, "cluster.nodes") ? TIE_FACTOR : 1;
    return (struct adjustment){*r, is_costly ? MUCH : price,
                               .is_heavy = is_layout(r) || r->kind == FIX_WEAKENS,
                               .is_switch = !is_layout(r)};
}

/* The price is that of a value from a range; see adjustment_to_value(). */
static void add_watchdogs(struct advice_search *search)
{
    const struct scenario *s = search->bench.scenario;
    const double usual = (double) work_usual_watchdog(s);
    double values[RANGE_VALUES_MAX];
    const unsigned count
        = value_range_list(&(struct value_range){0}, usual / TIE_FACTOR, MUCH * usual, values);
    for (unsigned i = 0; i < count; i++)
        add_adjustment(search,
                       (struct adjustment){work_watchdog_fix(s, (sim_ns) values[i], &search->arena),
                                           1 + fabs(log2(values[i] / usual)), .is_switch = true});
}

/* Aim: the smallest step. The price is one for the adjustment, and one for each doubling or
 * halving. */
static struct adjustment adjustment_to_value(struct advice_search *search,
                                             const struct value_range *range, double size)
{
    const struct value_ranges *l = &search->bench.ranges;
    const bool is_main = range == l->all;
    const double start = is_main ? l->start : range->present;
    struct fix fix = value_range_fix(l, range, size, start != range->present, &search->arena);
    if (is_main && size > range->present && scenario_loses_datagrams(search->bench.scenario))
        fix_keep_heartbeat(&fix, search->bench.scenario, &search->arena);
    const bool starts_below = is_main && rates_lowest_timeout(search) < range->low;
    const double origin = starts_below ? rates_lowest_timeout(search) : start;
    return (struct adjustment){fix,
                               1 + (origin > 0 ? fabs(log2(size / origin)) : 0),
                               range,
                               size,
                               .is_main = is_main,
                               .is_longer = size > range->present && !range->is_off,
                               .is_default = size == range->standard};
}

/* Aim: of equal fixes, the one that removes the cause wins, and that is the earlier one. A switch
 * such as pre-vote also ends the split votes of a narrow range, but leaves that range. */
static void add_wider_range(struct advice_search *search)
{
    const struct value_ranges *l = &search->bench.ranges;
    if (l->count > 0 && tune_range_is_narrow(&l->all->setting) && l->start == l->all->present)
        add_adjustment(search, adjustment_to_value(search, l->all, l->start));
}

bool adjustments_list(struct advice_search *search, struct failure *failure)
{
    const struct scenario *s = search->bench.scenario;
    struct fix_list list = {.arena = &search->arena};
    add_wider_range(search);
    fix_list_add_corrections(&list, s);
    suspects_list(&list, s);
    if (!fix_list_read(&list, s, &search->bench.ranges.space, failure))
        return false;
    layouts_list(&list, s);
    for (const struct fix *r = list.first; r != NULL; r = r->next)
        if (may_try(search, r))
            add_adjustment(search, adjustment_of(r));
    add_watchdogs(search);
    return true;
}

/* 0 if the scenario refuses the adjustment. */
static sim_ns timeout_with(const struct advice_search *search, const struct adjustment *adjustment)
{
    struct scenario *s = change_apply(search->bench.scenario, &adjustment->fix.changes);
    const sim_ns timeout = s != NULL ? times_timeout(s) : 0;
    scenario_free(s);
    return timeout;
}

/* Whether the adjustment makes the timeout shorter than both the present settings and the
 * reference. */
static bool shortens_timeout(const struct advice_search *search,
                             const struct adjustment *adjustment)
{
    const sim_ns timeout = timeout_with(search, adjustment);
    return timeout > 0 && timeout < search->present->pace.timeout
           && timeout < search->reference->pace.timeout;
}

static void add_range(struct advice_search *search, const struct value_range *range, double low,
                      double high, bool may_shorten)
{
    double values[RANGE_VALUES_MAX];
    const unsigned count = value_range_list(range, low, high, values);
    for (unsigned i = 0; i < count; i++) {
        const struct adjustment adjustment = adjustment_to_value(search, range, values[i]);
        if (may_shorten || adjustment.is_longer || !shortens_timeout(search, &adjustment))
            add_adjustment(search, adjustment);
    }
}

/* The longest silence that a timeout has to outlast. A recording, or a cause of false failovers
 * without a typical length, counts as unbounded. */
static double longest_silence(const struct advice_search *search)
{
    const struct scenario *s = search->bench.scenario;
    const struct rate *rate = &search->present->pace.rate;
    if (rate_has_hits(rate) && rate->example.length == 0)
        return (double) INFINITY;
    double longest = (double) rate->example.length;
    for (uint32_t i = 0; i < s->fault_count; i++)
        longest = fmax(longest, s->faults[i].has_for ? (double) s->faults[i].lasting.max : 0);
    for (const struct hiccup_source *h = s->hiccups; h != NULL && h < s->hiccups + s->hiccup_count;
         h++)
        longest = h->recording != NULL ? (double) INFINITY
                                       : fmax(longest, (double) h->fault.lasting.max);
    return longest;
}

static void add_main_range(struct advice_search *search, struct reach reach)
{
    const struct value_ranges *l = &search->bench.ranges;
    const struct value_range *main = &l->all[0];
    double low = reach.is_short ? main->low / (MUCH * MUCH) : rates_lowest_timeout(search),
           high = main->high;
    if (!reach.is_shorter && !value_ranges_is_absurd(l, main->present))
        low = main->present;
    /* A timeout that is off tolerates every stall, so --ride-out only fails once it is on. */
    if (reach.is_longer || (main->is_off && search->request.stall > 0))
        high = MUCH * fmax(high, MUCH * (double) search->request.stall / l->unit_time);
    if (l->has_stalls)
        high = fmax(high, MUCH * main->present);
    if (reach.outlasts_stalls) {
        const double longest = longest_silence(search) / l->unit_time;
        high = fmax(high, MUCH * MUCH * fmin(fmax(main->high, main->present), longest));
    }
    add_adjustment(search, adjustment_to_value(search, main, l->start));
    const size_t first = search->adjustment_count;
    const double against_storm = reach.has_storm ? MUCH * fmax(main->high, main->present) : 0;
    add_range(search, main, low, fmax(high, against_storm), true);
    for (size_t i = first; i < search->adjustment_count; i++)
        search->adjustments[i].is_for_storm = search->adjustments[i].size > high;
}

/* The timeout can also be a count of heartbeats, and with lost datagrams only that count helps. */
static double highest_value(struct advice_search *search, const struct value_range *range)
{
    if (!search->bench.ranges.fails_rate || range->share_high > 0 || range->high == 0)
        return range->high;
    const double beyond = MUCH * fmax(range->high, range->present);
    const struct adjustment longest = adjustment_to_value(search, range, beyond);
    return timeout_with(search, &longest) > search->present->pace.timeout ? beyond : range->high;
}

/* Aim: runs cannot show that real machines allow a shorter timeout, or that users bear a much
 * longer one. So only the user's own demands, or a storm, take the timeout there, whichever setting
 * moves it. */
void adjustments_add_values(struct advice_search *search, struct reach reach)
{
    const struct value_ranges *l = &search->bench.ranges;
    if (l->is_limited)
        search->adjustment_count = 0;
    for (const struct value_range *one = l->all; one < l->all + l->count; one++) {
        const struct sim_range limits = one->setting.limits;
        if (l->is_limited)
            add_range(search, one, (double) limits.min, (double) limits.max, true);
        else if (one == l->all)
            add_main_range(search, reach);
        else
            add_range(search, one, one->low, highest_value(search, one), reach.is_shorter);
    }
}

/* ---- Candidates ------------------------------------------------------------------------------ */

/* Whether none of the adjustments comes from candidate_altered(). */
static bool are_advice(const struct adjustment *const *adjustments, unsigned count)
{
    for (unsigned i = 0; i < count; i++)
        if (adjustments[i]->range == NULL && !adjustments[i]->is_switch
            && !adjustments[i]->is_heavy)
            return false;
    return true;
}

/* False: the list is full. */
static bool add_changes(struct fix_changes *changes, const struct adjustment *adjustment)
{
    for (unsigned i = 0; i < adjustment->fix.changes.count; i++)
        if (!fix_changes_add(changes, adjustment->fix.changes.list[i]))
            return false;
    return true;
}

static const struct adjustment *copy_of(struct advice_search *search, struct adjustment adjustment)
{
    struct adjustment *kept = arena_take(&search->arena, sizeof *kept);
    *kept = adjustment;
    return kept;
}

/* The adjustment as its recipe makes it after the other changes. NULL: it does not apply there, or
 * would undo one of them. */
static const struct adjustment *adjustment_after(struct advice_search *search,
                                                 const struct adjustment *adjustment,
                                                 const struct fix_changes *others)
{
    struct scenario *changed = change_apply(search->bench.scenario, others);
    if (changed == NULL)
        return NULL;
    const struct fix r = fix_for(&adjustment->fix, changed, &search->arena);
    scenario_free(changed);
    if (r.changes.count == 0 || fix_changes_share_keys(&r.changes, others) || !may_try(search, &r))
        return NULL;
    struct adjustment computed = adjustment_of(&r);
    note_side_effects(&search->bench.ranges, &computed);
    return copy_of(search, computed);
}

/* Aim: a fix fits its candidate. One with a recipe is computed from the settings that the
 * adjustments without one and the earlier recipes give. Returns the number of adjustments that
 * apply. */
static unsigned compute_adjustments(struct advice_search *search,
                                    const struct adjustment *const *adjustments, unsigned count,
                                    const struct adjustment **computed)
{
    struct fix_changes others = {0};
    unsigned kept = 0;
    for (unsigned i = 0; i < count; i++)
        if (adjustments[i]->fix.recipe == RECIPE_NONE)
            (void) add_changes(&others, adjustments[i]);
    for (unsigned i = 0; i < count; i++) {
        const bool is_fixed = adjustments[i]->fix.recipe == RECIPE_NONE;
        const struct adjustment *adjustment
            = is_fixed ? adjustments[i] : adjustment_after(search, adjustments[i], &others);
        if (adjustment == NULL)
            continue;
        if (!is_fixed)
            (void) add_changes(&others, adjustment);
        computed[kept++] = adjustment;
    }
    return kept;
}

/* Candidates with the same changes are one candidate, so that they share their results. */
static struct candidate *candidate_of(struct advice_search *search,
                                      const struct adjustment *const *listed, unsigned listed_count)
{
    const struct adjustment *adjustments[ADJUSTMENTS_MAX] = {};
    struct fix_changes changes = {0};
    if (listed_count > ADJUSTMENTS_MAX)
        return search->present;
    const unsigned count = compute_adjustments(search, listed, listed_count, adjustments);
    for (unsigned i = 0; i < count; i++)
        if (!add_changes(&changes, adjustments[i]))
            return search->present;
    struct candidate **at = &search->present;
    while (*at != NULL && !fix_changes_are_equal(&(*at)->changes, &changes))
        at = &(*at)->next;
    if (*at == NULL) {
        *at = arena_take(&search->arena, sizeof **at);
        **at = (struct candidate){.adjustment_count = count, .changes = changes};
        memcpy((*at)->adjustments, adjustments, count * sizeof(const struct adjustment *));
    }
    /* Only real adjustments have a name, a cost and steps, so the reference takes them over. */
    if (!are_advice((*at)->adjustments, (*at)->adjustment_count)
        && are_advice(adjustments, count)) {
        (*at)->adjustment_count = count;
        memcpy((*at)->adjustments, adjustments, count * sizeof(const struct adjustment *));
    }
    return *at;
}

static bool replaces(const struct adjustment *adjustment, const struct adjustment *old)
{
    if (adjustment->range != NULL || old->range != NULL)
        return adjustment->range == old->range;
    return fix_changes_share_keys(&adjustment->fix.changes, &old->fix.changes);
}

struct candidate *candidate_with(struct advice_search *search, const struct candidate *candidate,
                                 const struct adjustment *adjustment)
{
    const struct adjustment *adjustments[ADJUSTMENTS_MAX + 1];
    unsigned count = 0;
    for (unsigned i = 0; i < candidate->adjustment_count; i++)
        if (!replaces(adjustment, candidate->adjustments[i]))
            adjustments[count++] = candidate->adjustments[i];
    adjustments[count++] = adjustment;
    return candidate_of(search, adjustments, count);
}

struct candidate *candidate_keeping(struct advice_search *search, const struct candidate *candidate,
                                    unsigned kept)
{
    const struct adjustment *adjustments[ADJUSTMENTS_MAX];
    unsigned count = 0;
    for (unsigned i = 0; i < candidate->adjustment_count; i++)
        if ((kept >> i & 1) != 0)
            adjustments[count++] = candidate->adjustments[i];
    return candidate_of(search, adjustments, count);
}

struct candidate *candidate_altered(struct advice_search *search, const struct candidate *candidate,
                                    const struct fix_changes *changes)
{
    /* Its price keeps it from being chosen in the place of a candidate with the same changes. */
    return candidate_with(
        search, candidate,
        copy_of(search, (struct adjustment){{.changes = *changes}, .price = changes->count}));
}

struct candidate *candidate_with_timeout(struct advice_search *search,
                                         const struct candidate *candidate, double size)
{
    return candidate_with(
        search, candidate,
        copy_of(search, adjustment_to_value(search, search->bench.ranges.all, size)));
}

struct candidate *candidate_next_shorter(struct advice_search *search,
                                         const struct candidate *candidate)
{
    const double own = candidate->pace.size;
    double values[RANGE_VALUES_MAX];
    const unsigned count
        = own > 0 ? value_range_list(search->bench.ranges.all, own / 2, own - 1, values) : 0;
    return count > 0 ? candidate_with_timeout(search, candidate, values[count - 1]) : NULL;
}

struct candidate *candidate_scaled(struct advice_search *search, const struct candidate *candidate,
                                   double factor)
{
    const struct value_ranges *l = &search->bench.ranges;
    const double own = candidate->pace.size, wanted = own * factor;
    double values[RANGE_VALUES_MAX], nearest = 0;
    if (l->count == 0 || own == 0)
        return NULL;
    const unsigned count = value_range_list(l->all, wanted / 2, wanted * 2, values);
    for (unsigned i = 0; i < count; i++) {
        /* No change sets the value that stands in for a timeout that is off. */
        const bool is_other = values[i] != own && !(l->all->is_off && values[i] == l->all->present);
        if (is_other
            && (nearest == 0 || fabs(log(values[i] / wanted)) < fabs(log(nearest / wanted))))
            nearest = values[i];
    }
    return nearest > 0 ? candidate_with_timeout(search, candidate, nearest) : NULL;
}

struct candidate *candidate_of_reference(struct advice_search *search)
{
    const struct value_ranges *l = &search->bench.ranges;
    struct fix timing = {0};
    struct fix_changes all = {0};
    for (const struct adjustment *a = search->adjustments;
         a < search->adjustments + search->adjustment_count; a++)
        for (unsigned i = 0; a->fix.kind == FIX_RESTORES && i < a->fix.changes.count; i++)
            (void) fix_changes_add(&all, a->fix.changes.list[i]);
    if (l->count > 0)
        timing = value_range_fix(l, l->all, l->start, true, &search->arena);
    /* A setting that follows the timeout is right if its default would not be. */
    for (const struct value_range *one = l->all + 1; one < l->all + l->count; one++)
        if (one->share_high > 0 && fix_changes_value(&all, one->setting.key) != NULL)
            fix_changes_set(&all, one->setting.key, one->setting.written);
    for (unsigned i = 0; i < timing.changes.count; i++)
        (void) fix_changes_add(&all, timing.changes.list[i]);
    return candidate_altered(search, search->present, &all);
}

bool candidate_waits_longer(const struct candidate *candidate)
{
    for (unsigned i = 0; i < candidate->adjustment_count; i++)
        if (candidate->adjustments[i]->is_longer)
            return true;
    return false;
}

bool candidate_changes_fix(struct advice_search *search, const struct candidate *candidate,
                           const struct adjustment *adjustment)
{
    const struct adjustment *after = adjustment_after(search, adjustment, &candidate->changes);
    return after != NULL && !fix_changes_are_equal(&after->fix.changes, &adjustment->fix.changes);
}

bool candidate_has_adjustment(const struct candidate *candidate,
                              const struct adjustment *adjustment)
{
    for (unsigned i = 0; i < candidate->adjustment_count; i++)
        if (fix_changes_are_equal(&candidate->adjustments[i]->fix.changes,
                                  &adjustment->fix.changes))
            return true;
    return false;
}
