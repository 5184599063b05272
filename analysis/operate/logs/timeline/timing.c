/* Finds the members' timeouts. Settings come from the logs, or else from the configuration. Without
 * either, a timeout is fitted to the times between lines, and used only for estimates. */
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/operate/import/cluster.h"
#include "analysis/operate/logs/timeline/parts.h"
#include "scenarios/language/systems/formula.h"

#define SETTINGS_MAX 64u
#define NUMBER_MAX 10000
#define LINES_NEARBY 500
#define CLOSE_DELAY (100 * MILLISECOND) /* a process notices a closed connection so late */

struct settings {
    const struct log_timeline *timeline;
    struct known {
        const char *name;
        const struct yaml *spec;
        struct formula_value value;
        bool is_default;
        const char *configured;          /* or NULL */
        const struct log_event **logged; /* in the order of time */
        uint32_t logged_count;
    } list[SETTINGS_MAX];
    uint32_t count;
    struct known *first; /* that a formula read */
    bool guessed;        /* a formula read a default */
};

static struct formula_value parse(const struct yaml *spec, const char *text)
{
    const struct yaml *unit = yaml_find(spec, "unit", NULL);
    char *rest;
    const double number = strtod(text, &rest);
    if (rest == text || !(number >= 0 && number < 1e9))
        return (struct formula_value){FORMULA_WORD, .text = text};
    if (unit == NULL)
        return (struct formula_value){FORMULA_NUMBER, (int64_t) number, NULL};
    const double scale = (double) (strcmp(unit->text, "ms") == 0 ? MILLISECOND : SECOND);
    return (struct formula_value){
        FORMULA_TIME, *rest != '\0' ? stamp_length(text, strlen(text)) : (sim_ns) (number * scale),
        NULL};
}

static void collect_lines(const struct log_timeline *t, struct known *k)
{
    for (const struct log_event *e = t->log->facts; e < t->log->events; e++)
        if (e->kind == LINE_SETTING && strcmp(log_pattern(t->log, e)->setting, k->name) == 0)
            ARRAY_APPEND(t->log->arena, k->logged, k->logged_count, e);
}

static void collect(struct settings *all, const struct cluster *cluster)
{
    const struct log_timeline *t = all->timeline;
    const struct system *system = &t->system->system;
    const struct yaml *specs = yaml_find(system->file, "settings", NULL);
    for (uint32_t i = 0; specs != NULL && i < specs->count && all->count < SETTINGS_MAX; i++) {
        struct known k = {specs->entries[i].key->text, .spec = specs->entries[i].value};
        const struct yaml *usual = yaml_find(k.spec, "default", NULL);
        const char *given = NULL, *text = timeline_setting(t, k.name);
        if (cluster != NULL && i < cluster->setting_count
            && (cluster->given[i].value != NULL || !cluster->settings_elsewhere))
            given = given_value(cluster, &cluster->given[i]);
        if (given != NULL)
            k.configured = arena_format(t->log->arena, "%s", given);
        if (text == NULL)
            text = k.configured;
        k.is_default = text == NULL;
        if (k.is_default && usual != NULL && (usual = system_value_of(system, usual)) != NULL)
            text = usual->text;
        if (text == NULL)
            continue;
        k.value = parse(k.spec, text);
        collect_lines(t, &k);
        all->list[all->count++] = k;
    }
}

static bool find(void *context, const char *name, size_t length, struct formula_value *value)
{
    struct settings *all = context;
    for (struct known *k = all->list; k < all->list + all->count; k++)
        if (strlen(k->name) == length && memcmp(k->name, name, length) == 0) {
            all->first = all->first != NULL ? all->first : k;
            all->guessed |= k->is_default;
            *value = k->value;
            return true;
        }
    return false;
}

/* At most a week. A formula that is absent or wrong gives `otherwise`. */
static int64_t evaluate(struct settings *all, const char *formula, int64_t otherwise)
{
    const char *why = NULL;
    if (formula == NULL)
        return otherwise;
    const struct formula_value value
        = formula_value_of(formula, &(struct formula_names){find, all}, &why);
    if (why != NULL || value.kind == FORMULA_WORD || value.number > HOUR * 24 * 7)
        return otherwise;
    return value.number > 0 ? value.number : 0;
}

/* Bisects for the largest value of the first setting at which the formula, minus `halves` half
 * intervals, is at most `time`. The result is at least one step. */
static int64_t solve(struct settings *all, const char *formula, int halves, sim_ns time)
{
    struct formula_value *value = &all->first->value;
    const int64_t before = value->number, step = value->kind == FORMULA_TIME ? MILLISECOND : 1;
    int64_t low = 1, high = value->kind == FORMULA_TIME ? 24 * HOUR / step : NUMBER_MAX;
    while (low < high) {
        const int64_t middle = high - (high - low) / 2;
        value->number = middle * step;
        const sim_ns interval = evaluate(all, all->timeline->system->interval, 0);
        if (evaluate(all, formula, INT64_MAX) - halves * interval / 2 <= time)
            low = middle;
        else
            high = middle - 1;
    }
    value->number = before;
    return low * step;
}

/* The shortest and the longest times until a follower timed out; TIME_NONE if unknown. */
struct waits {
    sim_ns after_sign, after_end, longest_after_end;
    double sum;
    uint32_t count; /* of the waits after the end of a process */
};

/* A member that starts as leader had no election, so its start does not reset anybody's timer. */
static sim_ns last_heard(const struct leadership *c, sim_ns until)
{
    const sim_ns sign = outage_last_sign(c, until), report = c->log->last_report;
    if (c->shown->kind != LINE_BEGINS || sign != c->at)
        return sign;
    return report < until ? report : TIME_NONE;
}

static void add_wait(struct waits *w, const struct leadership *c, sim_ns rounding)
{
    const struct log_event *timeout = outage_timeout(c), *closing = outage_closing(c);
    if (c->predecessor == 0 || !outage_has_waited(c))
        return;
    /* The first timeout can be that of a follower that never heard this leader. */
    const sim_ns until = later(c->vacant, timeout->at), sign = last_heard(c->old, timeout->at);
    if (sign != TIME_NONE)
        w->after_sign = earlier(w->after_sign, until - sign + rounding);
    if (closing == NULL || timeout->kind != LINE_TIMES_OUT)
        return;
    const sim_ns wait = timeout->at - closing->at;
    w->after_end = earlier(w->after_end, wait + rounding);
    /* A paused member times out late. So its wait is a lower bound only up to its last line before
     * the timeout, unless most voters waited at least as long. */
    const sim_ns ran_until = c->majority_lost != TIME_NONE
                                 ? timeout->at
                                 : last_line_in(c->log, timeout->who, closing->at,
                                                timeout->at - LINE_DELAY - rounding);
    if (closing->kind == LINE_CLOSED && ran_until != TIME_NONE)
        w->longest_after_end = later(w->longest_after_end, ran_until - closing->at - rounding);
    w->sum += (double) wait;
    w->count++;
}

/* A leader reports a follower only after a silence that is longer than its lease. TIME_NONE: no
 * line has such a time. */
static sim_ns shortest_silence(const struct log_events *log)
{
    sim_ns shortest = TIME_NONE;
    for (const struct log_event *e = log->events; e < log->events_end; e++)
        if (e->kind == LINE_MISSES && e->number > 0)
            shortest = earlier(shortest, e->number);
    return shortest;
}

static void lower_most(struct timing *timing, int64_t most)
{
    if (timing->most == 0 || most < timing->most)
        timing->most = most;
}

static void fitted_timeout(struct timing *timing, struct settings *all)
{
    const struct log_timeline *t = all->timeline;
    const struct log_system *system = t->system;
    const sim_ns rounding = later(log_rounding(t->log), CLOSE_DELAY);
    const sim_ns measured
        = t->log->measured_wait != TIME_NONE ? t->log->measured_wait + rounding : TIME_NONE;
    struct waits w = {measured, TIME_NONE, .longest_after_end = TIME_NONE};
    for (const struct leadership *c = t->leaderships; c <= t->ending; c++)
        add_wait(&w, c, rounding);
    if (w.after_sign > 0)
        timing->most = solve(all, system->timeout_min, 0, w.after_sign);
    if (w.after_end > 0)
        lower_most(timing, solve(all, system->timeout_min, 2, w.after_end));
    const sim_ns silence = shortest_silence(t->log);
    if (silence != TIME_NONE && system->lease_timeout != NULL)
        lower_most(timing, solve(all, system->lease_timeout, 0, silence));
    if (w.longest_after_end > 0)
        timing->least = solve(all, system->timeout_max, 0, w.longest_after_end);
    if (timing->least > timing->most) /* the settings changed, or a line misleads */
        timing->least = timing->most = 0;
    if (timing->most == 0 || (timing->least <= timing->value && timing->value <= timing->most))
        return;
    int64_t fit = timing->most; /* exact for a measured timeout; else only a bound */
    if (w.count > 0)
        fit = solve(all, system->timeout, 1, (sim_ns) (w.sum / w.count));
    else if (w.after_sign != measured)
        fit = solve(all, system->timeout, 0, w.after_sign);
    timing->value = earlier(later(fit, timing->least), timing->most);
    timing->origin = TIMING_FITTED;
    all->first->value.number = timing->value;
}

/* ---- The timeouts at some time --------------------------------------------------------------- */

/* The member's value at that time; NULL if it is not known. */
static const char *value_at(const struct log_timeline *t, const struct known *k, name_id member,
                            sim_ns at)
{
    uint32_t after = 0, high = k->logged_count;
    BISECT(after, high, k->logged[middle]->at <= at);
    for (uint32_t i = after; i-- > 0 && after - i <= LINES_NEARBY;)
        if (k->logged[i]->who == member)
            return t->log->names[k->logged[i]->parts[PART_VALUE]];
    /* People change a timeout after an incident, and then the configuration has the new one. */
    for (uint32_t i = after; i < k->logged_count && i - after < LINES_NEARBY; i++)
        if (k->logged[i]->who == member)
            return NULL;
    return k->configured;
}

static sim_ns evaluate_known(struct settings *all, const char *formula, sim_ns otherwise)
{
    all->guessed = false;
    const sim_ns value = evaluate(all, formula, otherwise);
    return all->guessed ? otherwise : value;
}

struct timeouts timing_at(const struct log_timeline *t, name_id member, name_id leader, sim_ns at)
{
    struct settings all = *t->timing.settings;
    for (struct known *k = all.list; k < all.list + all.count; k++) {
        const char *own = value_at(t, k, member, at), *other = value_at(t, k, leader, at);
        k->is_default = own == NULL
                        || (other != NULL && other != k->configured
                            && parse(k->spec, other).number != parse(k->spec, own).number);
        if (own != NULL)
            k->value = parse(k->spec, own);
    }
    const struct log_system *system = t->system;
    const sim_ns shortest = evaluate_known(&all, system->timeout_min, 0);
    const sim_ns interval = evaluate_known(&all, system->interval, shortest);
    struct timeouts waits = {.least = shortest > interval ? shortest - interval : 0};
    waits.most = evaluate_known(&all, system->timeout_max, TIME_NONE);
    waits.guessed = evaluate_known(&all, system->timeout, 0) == 0;
    waits.usual = evaluate(&all, system->timeout, 0);
    waits.interval = evaluate(&all, system->interval, 0);
    waits.lease = evaluate(&all, system->lease_timeout, 0);
    return waits;
}

/* ---- The whole timeline ---------------------------------------------------------------------- */

void timing_find(struct log_timeline *t)
{
    const struct log_system *system = t->system;
    struct timing *timing = &t->timing;
    struct settings *all = timing->settings = arena_take(t->log->arena, sizeof *all);
    all->timeline = t;
    collect(all, t->config);
    (void) evaluate(all, system->timeout, 0);
    if (all->first != NULL) {
        timing->setting = all->first->name;
        timing->is_time = all->first->value.kind == FORMULA_TIME;
        timing->value = all->first->value.number;
        timing->least = timing->most = all->guessed ? 0 : timing->value;
        timing->origin = all->guessed ? TIMING_DEFAULT : TIMING_KNOWN;
        const bool has_limits = system->timeout_min != NULL && system->timeout_max != NULL;
        if (all->guessed && has_limits && USES(t->log, fitted_timeout))
            fitted_timeout(timing, all);
    }
    timing->timeout = evaluate(all, system->timeout, 0);
    timing->fenced = evaluate(all, system->fence, 0) > 0;
}
