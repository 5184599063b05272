#include "analysis/settings/value_ranges.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "algorithms/lock/lock.h"
#include "algorithms/shared/facts.h"
#include "analysis/base/builder.h"
#include "analysis/rate/everyday.h"
#include "analysis/statistics/estimate.h"
#include "scenarios/language/read/failure_timeout.h"
#include "scenarios/language/systems/translation.h"
#include "sim/assert.h"
#include "sim/faults/schedule/severity.h"

/* On slow links, the sensible range reaches up to this many mean round trips. */
#define ROUND_TRIPS_MAX 10

/* The sensible range as multiples of the default, if no vendor's values are known. */
#define RANGE_LOW_FACTOR 0.5
#define RANGE_HIGH_FACTOR 7.0

/* A timeout is absurd if it is below the sensible range by this factor. */
#define FAR_BELOW_FACTOR 3.0

/* Times a power of ten, these are the values that people write. */
static const double round_values[] = {1, 1.5, 2, 3, 4, 5, 6, 7, 8};

/* ---- Reading the facts ----------------------------------------------------------------------- */

static bool is_count(const struct tune_setting *t)
{
    return t->kind == TUNE_UNITS && t->unit == 1;
}

/* Of a range, its start. 0 if there is no text, or no size in it. */
static double size_of(const struct tune_setting *t, const char *text)
{
    const char *why, *dots = text != NULL ? strstr(text, "..") : NULL;
    int64_t size;
    if (text == NULL)
        return 0;
    const size_t length = dots != NULL ? (size_t) (dots - text) : strlen(text);
    return tune_setting_read_size(t, text, length, &size, &why) ? (double) size : 0;
}

/* The text behind `..`; NULL if there is none. */
static const char *end_of(const char *range)
{
    const char *dots = range != NULL ? strstr(range, "..") : NULL;
    return dots != NULL ? dots + 2 : NULL;
}

/* Reads "1" or "2/3". */
static double fraction_of(const char *text)
{
    char *rest;
    const double numerator = (double) strtoul(text, &rest, 10);
    return *rest == '/' ? numerator / fmax((double) strtoul(rest + 1, NULL, 10), 1) : numerator;
}

static struct value_range *find(const struct value_ranges *ranges, const char *key)
{
    for (unsigned i = 0; i < ranges->count; i++)
        if (strcmp(ranges->all[i].setting.key, key) == 0)
            return (struct value_range *) &ranges->all[i];
    return NULL;
}

/* Returns NULL if the scenario has no such number, or has it already: `failure_timeout` can stand
 * for several settings. */
static struct value_range *add(struct value_ranges *ranges, const struct scenario *s,
                               struct timing_fact fact)
{
    struct value_range one = {.cost = fact.cost};
    struct tune_setting *t = &one.setting;
    if (!tune_setting_read(t, s, fact.name) || t->kind == TUNE_SWITCH)
        return NULL;
    if (find(ranges, t->key) != NULL || ranges->count == TUNE_SETTINGS_MAX)
        return NULL;
    one.present = (double) t->present.min;
    one.standard = size_of(t, t->standard);
    one.low = size_of(t, fact.sensible);
    one.high = size_of(t, end_of(fact.sensible));
    if (end_of(fact.share) != NULL) {
        one.share_low = fraction_of(fact.share);
        one.share_high = fraction_of(end_of(fact.share));
    }
    if (ranges->count == 0)
        ranges->start = size_of(t, fact.usual);
    ranges->all[ranges->count] = one;
    return &ranges->all[ranges->count++];
}

static bool is_off(const struct scenario *s, const struct timing_fact *fact)
{
    struct tune_setting t;
    return fact->can_be_off && tune_setting_read(&t, s, fact->name) && t.present.min == 0;
}

static void add_declared(struct value_ranges *ranges, const struct scenario *s)
{
    const struct yaml *file = system_file_of(s), *timing = yaml_find(file, "timing", NULL);
    for (uint32_t i = 0; timing != NULL && i < timing->count; i++) {
        const struct yaml *keys = timing->entries[i].value;
        (void) add(ranges, s,
                   (struct timing_fact){timing->entries[i].key->text,
                                        yaml_text_of(keys, "sensible"), yaml_text_of(keys, "share"),
                                        yaml_text_of(keys, "usual"),
                                        .cost = yaml_text_of(keys, "cost")});
    }
    const struct timing_fact *fact = file == NULL ? facts_of(s->algorithm)->timing : NULL;
    if (fact != NULL && is_off(s, fact))
        return;
    for (; fact != NULL && fact->name != NULL; fact++)
        (void) add(ranges, s, *fact);
}

static void guess_range(struct value_range *one)
{
    const double standard = one->standard > 0 ? one->standard : one->present;
    if (one->low == 0)
        one->low = RANGE_LOW_FACTOR * standard;
    if (one->high == 0)
        one->high = RANGE_HIGH_FACTOR * standard;
}

/* The settings that `tunable` joins with the timeout keep their share of it. */
static void add_tunable(struct value_ranges *ranges, const struct scenario *s)
{
    const struct tune_space *space = &ranges->space;
    const struct tune_setting *timeout = tune_timeout(space);
    if (timeout == NULL || add(ranges, s, (struct timing_fact){.name = timeout->name}) == NULL)
        return;
    for (unsigned i = 0; i < space->setting_count; i++) {
        struct value_range *one
            = add(ranges, s, (struct timing_fact){.name = space->settings[i].name});
        const bool is_joined = (space->dimensions[0].settings >> i & 1) != 0;
        if (one != NULL && is_joined)
            one->share_low = one->share_high = one->present / ranges->all[0].present;
        else if (one != NULL)
            guess_range(one);
    }
}

static double election_timeout_of(const struct scenario *s, const void *config)
{
    const struct algorithm *a = s->algorithm;
    return a->patience != NULL ? fmax((double) a->patience(config, s->nodes), 1) : 1e9;
}

static double shipped_end(const struct scenario *s, const struct value_range *main, const char *key)
{
    return size_of(&main->setting, yaml_text_of(yaml_find(system_file_of(s), key, NULL), "value"));
}

/* On the slowest link. The runs test the tail of the latency. */
static double mean_round_trip(const struct scenario *s)
{
    double latency = (double) distribution_mean(&s->network.latency);
    for (uint32_t i = 0; i < s->link_count; i++)
        if (s->links[i].conditions.has_latency)
            latency = fmax(latency, (double) distribution_mean(&s->links[i].conditions.latency));
    return 2 * latency;
}

static void complete_timeout(struct value_ranges *ranges, const struct scenario *s)
{
    struct value_range *main = &ranges->all[0];
    main->is_off = main->present == 0 && lock_never_expires(s->algorithm, s->config);
    if (main->present == 0) /* it follows from other options, or it is off */
        main->present = election_timeout_of(s, s->config);
    ranges->unit_time
        = is_count(&main->setting) ? election_timeout_of(s, s->config) / main->present : 1;
    if (main->high == 0) {
        main->low = shipped_end(s, main, "shortest_timeout");
        main->high = shipped_end(s, main, "longest_timeout");
        guess_range(main);
    }
    const double trips = fmax(ROUND_TRIPS_MAX * mean_round_trip(s) / ranges->unit_time, 1);
    const double digit = pow(10, floor(log10(trips)));
    main->high = fmax(fmax(main->high, 2 * main->low), ceil(trips / digit) * digit);

    const double usual = ranges->start > 0 ? ranges->start : main->standard;
    ranges->start
        = value_ranges_is_absurd(ranges, main->present) ? fmax(usual, main->low) : main->present;
}

static void take_limits(struct value_ranges *ranges, const struct scenario *s)
{
    for (unsigned i = 0; i < ranges->space.setting_count; i++) {
        const struct tune_setting *t = &ranges->space.settings[i];
        if (t->limits.max == 0)
            continue;
        (void) add(ranges, s, (struct timing_fact){.name = t->name});
        if (find(ranges, t->key) != NULL)
            find(ranges, t->key)->setting.limits = t->limits;
    }
}

bool value_ranges_open(struct value_ranges *ranges, const struct scenario *s,
                       const char *const *limits, unsigned limit_count, struct failure *failure)
{
    *ranges = (struct value_ranges){.is_limited = limit_count > 0};
    if (!tune_has_space(s))
        return true;
    if (!tune_space_open(&ranges->space, s, limits, limit_count, failure))
        return false;
    add_declared(ranges, s);
    if (ranges->count == 0)
        add_tunable(ranges, s);
    take_limits(ranges, s);
    if (ranges->count > 0)
        complete_timeout(ranges, s);
    return true;
}

static bool is_shorter_absence(const struct fault_spec *f, double length)
{
    return severity_nature(f) == NATURE_ABSENCE && (double) f->lasting.min < length;
}

void value_ranges_note_stalls(struct value_ranges *ranges, const struct scenario *s,
                              bool with_faults)
{
    const struct value_range *main = ranges->all;
    const double longest = main->high * ranges->unit_time + (double) STALL_GRACE;
    for (uint32_t i = 0; i < s->hiccup_count; i++)
        ranges->has_stalls |= is_shorter_absence(&s->hiccups[i].fault, longest);
    for (uint32_t i = 0; with_faults && i < s->fault_count; i++)
        if (everyday_keeps_fault(s, i) || everyday_happens_once(s, i))
            ranges->has_stalls |= is_shorter_absence(&s->faults[i], longest);
    if (ranges->count > 0 && !value_ranges_is_absurd(ranges, main->present))
        ranges->start = main->present;
}

/* ---- Questions ------------------------------------------------------------------------------- */

static double size_in(const struct value_range *one, const struct scenario *s)
{
    struct tune_setting now;
    return tune_setting_read(&now, s, one->setting.name) ? (double) now.present.min : one->present;
}

double value_ranges_timeout(const struct value_ranges *ranges, const struct scenario *s)
{
    sim_assert(ranges->count > 0);
    const double size = size_in(&ranges->all[0], s);
    return size > 0 ? size : election_timeout_of(s, s->config);
}

bool value_ranges_is_above(const struct value_ranges *ranges, double timeout)
{
    return timeout > ranges->all[0].high && !ranges->has_stalls && !ranges->fails_rate;
}

double value_ranges_floor(const struct value_ranges *ranges)
{
    return ranges->all[0].low / FAR_BELOW_FACTOR;
}

bool value_ranges_is_absurd(const struct value_ranges *ranges, double timeout)
{
    sim_assert(ranges->count > 0);
    return timeout < value_ranges_floor(ranges) || value_ranges_is_above(ranges, timeout);
}

bool value_ranges_have_absurd(const struct value_ranges *ranges, const struct scenario *s)
{
    for (node_id id = 0; ranges->count > 0 && id < s->nodes + s->services; id++) {
        const double factor
            = election_timeout_of(s, s->configs[id]) / election_timeout_of(s, s->config);
        if (value_ranges_is_absurd(ranges, value_ranges_timeout(ranges, s) * factor))
            return true;
    }
    return false;
}

bool value_ranges_have_rare_heartbeat(const struct value_ranges *ranges, const struct scenario *s)
{
    for (unsigned i = 1; i < ranges->count; i++) {
        const struct value_range *one = &ranges->all[i];
        const bool is_heartbeat
            = one->share_low == 0 && one->share_high > 0 && one->share_high <= 0.5;
        const bool is_shipped
            = size_in(one, s) == one->standard && size_in(ranges->all, s) == ranges->all->standard;
        if (is_heartbeat && !is_shipped && 2 * size_in(one, s) > value_ranges_timeout(ranges, s))
            return true;
    }
    return false;
}

bool value_ranges_allow(const struct value_ranges *ranges, const struct scenario *s)
{
    for (const struct value_range *one = ranges->all; one < ranges->all + ranges->count; one++) {
        const struct sim_range limits = one->setting.limits;
        const double size = size_in(one, s);
        if (limits.max > 0 && (size < (double) limits.min || size > (double) limits.max))
            return false;
    }
    return true;
}

/* ---- Round values ---------------------------------------------------------------------------- */

static double step_of(const struct tune_setting *t)
{
    return t->unit > 0 ? (double) t->unit : (double) MICROSECOND;
}

unsigned value_range_list(const struct value_range *range, double low, double high,
                          double values[RANGE_VALUES_MAX])
{
    const struct tune_setting *t = &range->setting;
    double sizes[RANGE_VALUES_MAX]
        = {range->standard, range->high, (double) t->limits.min, (double) t->limits.max};
    unsigned listed = 4, count = 0;
    for (int power = (int) floor(log10(fmax(low, 1))); pow(10, power) <= high; power++)
        for (size_t i = 0; i < sizeof round_values / sizeof *round_values; i++)
            if (listed < RANGE_VALUES_MAX)
                sizes[listed++] = round_values[i] * pow(10, power);
    qsort(sizes, listed, sizeof *sizes, seconds_ascending);
    for (const double *size = sizes; size < sizes + listed; size++) {
        const bool is_new = count == 0 || *size > values[count - 1];
        const bool is_inside = *size > 0 && *size >= low && *size <= high;
        if (is_new && is_inside && fmod(*size, step_of(t)) == 0)
            values[count++] = *size;
    }
    return count;
}

struct phrase value_range_text(const struct value_range *range, double size)
{
    struct phrase text = {""};
    if (range->setting.kind == TUNE_UNITS)
        return phrase_format("%.15g", size / (double) range->setting.unit);
    write_duration(text.text, (sim_ns) size);
    return text;
}

static void set_size(struct fix *r, const struct value_range *one, double size, struct arena *arena)
{
    const struct tune_setting *t = &one->setting;
    struct phrase text = value_range_text(one, size);
    /* Randomised timeouts need a range up to twice their start (Ongaro 2014, section 9.4). */
    if (t->kind == TUNE_RANGE)
        write_range(text.text, (struct sim_range){(sim_ns) size, (sim_ns) (2 * size)});
    const bool is_present
        = t->kind == TUNE_RANGE ? strcmp(text.text, t->written) == 0 : size == one->present;
    if (is_present)
        return;
    fix_changes_set(&r->changes, t->key,
                    arena_format(arena, "%s%s", text.text, t->is_size ? "B" : ""));
    if (!t->is_default)
        fix_changes_set(&r->replaced, t->key, t->written);
}

/* Rounds down to what people write, so that no share is exceeded. */
static double round_down(const struct tune_setting *t, double size)
{
    const bool has_odd_digits = fmod(round(size), 100 * MILLISECOND) != 0;
    double step = fmax(step_of(t), size >= MILLISECOND ? MILLISECOND : 1);
    if (size > SECOND && has_odd_digits)
        step = SECOND;
    return size >= step ? floor(round(size) / step) * step : round(size);
}

static double size_of_follower(const struct value_ranges *ranges, const struct value_range *one,
                               double timeout, bool from_defaults)
{
    const struct value_range *main = &ranges->all[0];
    const bool stays_derived = main->setting.present.min == 0 && timeout == main->present;
    if (stays_derived)
        return one->present;
    const double size = from_defaults ? one->standard : one->present;
    const double low = one->share_low * timeout, high = one->share_high * timeout;
    /* A longer timeout never needs more frequent heartbeats than the present one. */
    const bool may_stay = !from_defaults && low == 0 && timeout > main->present;
    if (may_stay || (size >= low && size <= high))
        return size;
    if (timeout == main->standard)
        return one->standard;
    return round_down(&one->setting, fmin(fmax(size, low), high));
}

/* A limit that counts in units of a shorter setting must last as long as before. */
static void make_up(struct fix *r, const struct value_ranges *ranges,
                    const struct value_range *unit, double size, struct arena *arena)
{
    for (unsigned i = 0; i < ranges->space.setting_count && size < unit->present; i++) {
        const struct tune_setting *t = &ranges->space.settings[i];
        const double count = ceil((double) t->present.min * unit->present / size);
        if (t->counted_in != NULL && strcmp(t->counted_in->key, unit->setting.key) == 0
            && size < unit->standard)
            fix_changes_set(&r->changes, t->key, arena_format(arena, "%.0f", count));
    }
}

struct fix value_range_fix(const struct value_ranges *ranges, const struct value_range *range,
                           double size, bool from_defaults, struct arena *arena)
{
    struct fix r = {.kind = FIX_ADDS};
    set_size(&r, range, size, arena);
    make_up(&r, ranges, range, size, arena);
    for (const struct value_range *one = ranges->all + 1;
         range == ranges->all && one < ranges->all + ranges->count; one++)
        if (one->share_high > 0)
            set_size(&r, one, size_of_follower(ranges, one, size, from_defaults), arena);
    return r;
}

/* Whether the option may be any small share of the timeout. */
static bool is_interval(const struct algorithm *a, const char *option)
{
    for (const struct timing_fact *f = facts_of(a)->timing; f != NULL && f->name != NULL; f++)
        if (strcmp(f->name, option) == 0)
            return f->share != NULL && fraction_of(f->share) == 0;
    return false;
}

void fix_keep_heartbeat(struct fix *fix, const struct scenario *s, struct arena *arena)
{
    const struct algorithm *a = s->algorithm;
    for (const struct scaled_time *t = a->scaled_times; t != NULL && t->option != NULL; t++) {
        if (failure_timeout_behind(scenario_tree(s), a, t->option) == NULL
            || !is_interval(a, t->option))
            continue;
        const sim_ns present = failure_timeout_share(s->failure_timeout, t->percent);
        fix_changes_set(&fix->changes, arena_format(arena, "%s.%s", a->name, t->option),
                        arena_format(arena, "%s", exact_time(present).text));
    }
}
