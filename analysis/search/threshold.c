#include "analysis/search/threshold.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/interrupt.h"
#include "analysis/base/json.h"
#include "analysis/base/memory.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/problems/untested.h"
#include "analysis/runner/advise.h"
#include "analysis/runner/batch.h"
#include "analysis/statistics/estimate.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/text/units.h"

#define RESOLUTION 1000 /* the search ends at this part of the range */
#define POINTS_MAX 64u

/* ---- The setting that varies ----------------------------------------------------------------- */

/* The kinds of numbers in scenarios. Each is a whole number of small units. */
static bool read_count_text(const char *text, size_t length, int64_t *value)
{
    const char *why;
    uint64_t count;
    bool read = read_count(text, length, &count, &why) && count <= INT64_MAX;
    if (read)
        *value = (int64_t) count;
    return read;
}

static void write_count_text(char text[UNIT_TEXT_MAX], int64_t value)
{
    (void) snprintf(text, UNIT_TEXT_MAX, "%" PRId64, value);
}

static bool read_time_text(const char *text, size_t length, int64_t *value)
{
    const char *why;
    return read_signed_duration(text, length, value, &why);
}

static bool read_drift_text(const char *text, size_t length, int64_t *value)
{
    const char *why;
    return memchr(text, '%', length) == NULL && read_drift(text, length, value, &why);
}

/* Rates count millionths of a percent here. The language counts in 2^-32, which gives long decimal
 * numbers. */
static bool read_rate_text(const char *text, size_t length, int64_t *value)
{
    const char *why;
    uint64_t rate;
    bool read = read_rate(text, length, &rate, &why);
    if (read)
        *value = (int64_t) ((rate * 100000000 + (UINT64_C(1) << 31)) >> 32);
    return read;
}

static void write_rate_text(char text[UNIT_TEXT_MAX], int64_t value)
{
    int used
        = snprintf(text, UNIT_TEXT_MAX, "%" PRId64 ".%06" PRId64, value / 1000000, value % 1000000);
    while (text[used - 1] == '0')
        used--;
    used -= text[used - 1] == '.';
    (void) snprintf(text + used, UNIT_TEXT_MAX - (size_t) used, "%%");
}

static bool read_fixed_text(const char *text, size_t length, int64_t *value)
{
    const char *why;
    return read_fixed(text, length, value, &why);
}

static const struct number_kind {
    bool (*read)(const char *text, size_t length, int64_t *value);
    void (*write)(char text[UNIT_TEXT_MAX], int64_t value);
} number_kinds[] = {
    {read_count_text, write_count_text}, {read_time_text, write_duration},
    {read_drift_text, write_drift},      {read_rate_text, write_rate_text},
    {read_fixed_text, write_fixed},
};

struct range {
    char *key;
    const struct number_kind *kind;
    int64_t low, high;
    /* If the setting takes a range A..B: the scenario's own range, whose ratio B/A stays. */
    struct sim_range shape;
};

/* The option that `key` names, as in raft.election_timeout; or NULL. */
static const struct field *option_named(const struct algorithm *a, const char *key)
{
    size_t length = strlen(a->name);
    if (strncmp(key, a->name, length) != 0 || key[length] != '.')
        return NULL;
    return catalog_option(a, key + length + 1, strlen(key + length + 1));
}

/* Keeps the shape of a range that the scenario has for this setting. */
static void find_shape(struct range *r, const struct scenario *s)
{
    const struct field *f = option_named(s->algorithm, r->key);
    if (f == NULL || f->type != FIELD_RANGE || r->kind->write != write_duration)
        return;
    memcpy(&r->shape, (const char *) s->config + f->offset, sizeof r->shape);
    if (r->shape.min <= 0 || r->shape.max <= r->shape.min)
        r->shape = (struct sim_range){0};
}

static struct phrase setting_of(const struct range *r, int64_t value)
{
    char text[UNIT_TEXT_MAX], end[UNIT_TEXT_MAX];
    r->kind->write(text, value);
    if (r->shape.max == 0)
        return phrase_format("%s", text);
    write_duration(end, (sim_ns) ((double) value * (double) r->shape.max / (double) r->shape.min));
    return phrase_format("%s..%s", text, end);
}

static bool read_ends(const char *text, struct range *r)
{
    const char *dots = strstr(text, "..");
    if (dots == NULL)
        return false;
    for (size_t i = 0; i < sizeof number_kinds / sizeof *number_kinds; i++) {
        r->kind = &number_kinds[i];
        if (r->kind->read(text, (size_t) (dots - text), &r->low)
            && r->kind->read(dots + 2, strlen(dots + 2), &r->high))
            return r->low < r->high;
    }
    return false;
}

static enum exit_status read_range_option(const struct threshold_request *request, struct range *r)
{
    const struct text_list *vary = &request->vary;
    const char *equals = vary->count == 1 ? strchr(vary->texts[0], '=') : NULL;
    if (vary->count != 1)
        return cli_fail(EXIT_USAGE,
                        "give exactly one --vary KEY=A..B, for example clock.drift=0ppm..50000ppm");
    if (equals == NULL || equals == vary->texts[0] || !read_ends(equals + 1, r))
        return cli_fail(EXIT_USAGE,
                        "this --vary needs a range KEY=A..B with A below B, for example "
                        "network.loss=0%%..50%%, not `%s`",
                        vary->texts[0]);
    r->key = memory_needed(strndup(vary->texts[0], (size_t) (equals - vary->texts[0])));
    return EXIT_WELL;
}

/* ---- Points ---------------------------------------------------------------------------------- */

#define GAPS_MAX 8u /* runs with more gaps count as having so many */

struct tally {
    uint64_t shown, runs;
};

struct point {
    int64_t value;
    struct tally all;
    /* By the number of entries that never hit, plus one if the run never had a leader. A run that
     * ended early, and has not shown the expression by then, is in none of these. */
    struct tally by_gaps[GAPS_MAX + 1];
};

struct search {
    const struct threshold_request *request;
    const struct loaded *loaded;
    const struct expression *expression;
    struct progress progress;
    struct range range;
    bool any; /* --level any: looks for the first value that shows the expression at all */
    double level;
    struct point points[POINTS_MAX]; /* sorted by value */
    unsigned count;
    struct point *running;    /* takes the runs of the present batch */
    struct untested untested; /* of all points */
    /* A fault that misses at all values, in every run, explains no change. So runs count if they
     * have no more gaps than the best run at an end of the range. */
    unsigned usual_gaps;
    uint64_t usual_runs; /* that count at the better end */
};

static unsigned count_gaps(const struct run_result *r)
{
    unsigned gaps = result_never_led(r);
    for (uint32_t i = 0; i < r->miss_count; i++) {
        struct untested entry = untested_begin((struct run_end){.told = true});
        untested_note(&entry, &r->misses[i]);
        /* `for: 0s` is a fair end of a range. */
        gaps += entry.missed > 0 && !miss_had_target(r->misses[i].reason);
    }
    return gaps < GAPS_MAX ? gaps : GAPS_MAX;
}

/* With these metrics, the user asks for the very thing that makes faults miss. */
static bool asks_for_gaps(const char *condition)
{
    return strstr(condition, "missed_faults") != NULL || strstr(condition, "startup_time") != NULL;
}

static bool count_run(void *context, const struct run_record *record)
{
    struct search *s = context;
    const struct untested untested = untested_of(record);
    const bool shows = expression_shows(s->expression, record->result.metrics);
    const unsigned gaps = asks_for_gaps(s->request->condition) ? 0 : count_gaps(&record->result);
    untested_add(&s->untested, &untested);
    s->running->all.runs++;
    s->running->all.shown += shows;
    s->running->by_gaps[gaps].runs += shows || untested.ended_early == 0;
    s->running->by_gaps[gaps].shown += shows;
    return true;
}

/* The runs that count. */
static struct tally tested(const struct search *s, const struct point *p)
{
    struct tally sum = {0};
    for (unsigned gaps = 0; gaps <= s->usual_gaps; gaps++) {
        sum.runs += p->by_gaps[gaps].runs;
        sum.shown += p->by_gaps[gaps].shown;
    }
    return sum;
}

static void find_usual(struct search *s)
{
    for (unsigned gaps = 0; s->usual_runs == 0 && gaps <= GAPS_MAX; gaps++) {
        s->usual_gaps = gaps;
        const uint64_t low = tested(s, &s->points[0]).runs, high = tested(s, &s->points[1]).runs;
        s->usual_runs = low > high ? low : high;
    }
}

static enum exit_status run_point(struct search *s, struct point *p)
{
    const struct threshold_request *r = s->request;
    const struct phrase setting = setting_of(&s->range, p->value);
    const struct override more = {.key = s->range.key, .value = setting.text};
    struct failure failure = {0};
    enum exit_status status;
    struct scenario *scenario
        = load_scenario(&r->load, s->loaded, r->load.variant, &more, 1, &status);
    if (scenario == NULL)
        return status;
    struct batch batch = {
        scenario,           {r->seed_first, r->seed_count}, r->pool.jobs,        r->pool.events_max,
        r->pool.memory_max, .progress = &s->progress,       .without_hash = true};
    batch.events_max += batch.events_max == 0; /* --max-events 0 does not mean the default */
    s->running = p;
    const bool good = batch_run(&batch, count_run, s, &failure);
    s->running = NULL;
    progress_end(&s->progress);
    scenario_free(scenario);
    return good ? EXIT_WELL : cli_fail_with(&failure);
}

enum side { SIDE_BELOW, SIDE_REACHED, SIDE_UNKNOWN }; /* of the level */

/* The few runs that are left where most did not test the scenario are no fair sample. */
static enum side side_of(const struct search *s, const struct point *p)
{
    const struct tally t = tested(s, p);
    if (s->any && t.shown > 0)
        return SIDE_REACHED;
    if (t.runs == 0 || 2 * t.runs < s->usual_runs)
        return SIDE_UNKNOWN;
    return !s->any && (double) t.shown >= s->level * (double) t.runs ? SIDE_REACHED : SIDE_BELOW;
}

static enum exit_status add_point(struct search *s, unsigned at, int64_t value)
{
    struct point p = {.value = value};
    enum exit_status status = run_point(s, &p);
    if (status != EXIT_WELL)
        return status;
    memmove(&s->points[at + 1], &s->points[at], (s->count - at) * sizeof *s->points);
    s->points[at] = p;
    s->count++;
    return EXIT_WELL;
}

/* Halves the gap between the last point before the threshold and the first one behind it. If the
 * side of one end is unknown, it looks for the first point that differs from the other end. */
static enum exit_status bisect(struct search *s, unsigned *low)
{
    int64_t step = (s->range.high - s->range.low) / RESOLUTION;
    if (step < 1)
        step = 1;
    const bool from_low = side_of(s, &s->points[0]) != SIDE_UNKNOWN;
    const enum side known = side_of(s, &s->points[from_low ? 0 : 1]);
    *low = 0;
    while (s->points[*low + 1].value - s->points[*low].value > step && s->count < POINTS_MAX) {
        int64_t middle
            = s->points[*low].value + (s->points[*low + 1].value - s->points[*low].value) / 2;
        int64_t even = s->range.low + (middle - s->range.low) / step * step;
        enum exit_status status
            = add_point(s, *low + 1, even > s->points[*low].value ? even : middle);
        if (status != EXIT_WELL)
            return status;
        if ((side_of(s, &s->points[*low + 1]) == known) == from_low)
            ++*low;
    }
    return EXIT_WELL;
}

/* ---- The result ------------------------------------------------------------------------------ */

static struct estimate interval_of(const struct search *s, const struct point *p)
{
    const struct tally t = tested(s, p);
    return t.runs > 0 ? estimate_share(t.shown, t.runs, Z_FIXED) : (struct estimate){.high = 1};
}

/* The side of the whole confidence interval. */
static enum side sure_side_of(const struct search *s, const struct point *p)
{
    const struct estimate i = interval_of(s, p);
    const bool is_sure = s->any || i.low > s->level || i.high < s->level;
    return is_sure ? side_of(s, p) : SIDE_UNKNOWN;
}

/* The nearest points whose whole confidence interval is on one side of the level; else the ends. */
static void find_confidence(const struct search *s, unsigned low, unsigned *from, unsigned *to)
{
    *from = low;
    *to = low + 1;
    while (*from > 0 && sure_side_of(s, &s->points[*from]) != side_of(s, &s->points[low]))
        --*from;
    while (*to + 1 < s->count
           && sure_side_of(s, &s->points[*to]) != side_of(s, &s->points[low + 1]))
        ++*to;
}

static bool is_monotone(const struct search *s, unsigned low)
{
    for (unsigned i = 0; i < s->count; i++) {
        const enum side side = side_of(s, &s->points[i]);
        if (side != SIDE_UNKNOWN && side != side_of(s, &s->points[i <= low ? low : low + 1]))
            return false;
    }
    return true;
}

static uint64_t total_runs(const struct search *s)
{
    uint64_t runs = 0;
    for (unsigned i = 0; i < s->count; i++)
        runs += s->points[i].all.runs;
    return runs;
}

static bool leaves_runs_out(const struct search *s)
{
    for (unsigned i = 0; i < s->count; i++)
        if (tested(s, &s->points[i]).runs < s->points[i].all.runs)
            return true;
    return false;
}

static void print_points(const struct search *s)
{
    const bool apart = leaves_runs_out(s);
    text_printf("  %-24s%s  %10s  %8s   95 %% interval\n", s->range.key,
                apart ? "  not tested" : "", "true for", "share");
    for (unsigned i = 0; i < s->count; i++) {
        const struct point *p = &s->points[i];
        const struct tally t = tested(s, p);
        const struct estimate w = interval_of(s, p);
        text_printf("  %-24s", setting_of(&s->range, p->value).text);
        if (apart)
            text_printf("  %10" PRIu64, p->all.runs - t.runs);
        if (t.runs == 0)
            text_printf("  %10s  %8s\n", "-", "-");
        else
            text_printf("  %10" PRIu64 "  %6.2f %%   %.2f .. %.2f %%\n", t.shown,
                        100 * (double) t.shown / (double) t.runs, 100 * w.low, 100 * w.high);
    }
}

static void print_text(const struct search *s, unsigned low, const char *expression)
{
    unsigned from, to;
    const struct point *p = &s->points[low];
    const bool stops = side_of(s, p) == SIDE_REACHED;
    find_confidence(s, low, &from, &to);
    text_printf("\n`%s` %s%s between %s = %s and %s%s\n", expression,
                stops ? "stops holding" : "begins to hold",
                s->any ? ""
                       : phrase_format(" for %.4g %% of the %s", 100 * s->level,
                                       leaves_runs_out(s) ? "tested runs" : "seeds")
                             .text,
                s->range.key, setting_of(&s->range, s->points[from].value).text,
                setting_of(&s->range, s->points[to].value).text,
                s->any ? "" : " (95 % confidence)");
    if (s->any)
        text_printf(
            "Where it held for no seed, its probability is below %.2g %% (95 %% confidence).\n",
            100 * interval_of(s, stops ? p + 1 : p).high);
    text_printf("%u values with the same %" PRIu64 " seeds: %" PRIu64 " runs\n", s->count,
                s->request->seed_count, total_runs(s));
}

static void print_json(const struct search *s, unsigned low, const char *expression)
{
    struct json j = {.out = stdout};
    char text[UNIT_TEXT_MAX];
    unsigned ends[4] = {low, low + 1};
    static const char *const names[] = {"low", "high", "confident_low", "confident_high"};
    find_confidence(s, low, &ends[2], &ends[3]);
    json_begin(&j, NULL, '{');
    json_text(&j, "expression", expression);
    json_text(&j, "key", s->range.key);
    json_real(&j, "level", !s->any, s->level);
    for (unsigned i = 0; i < 4; i++) {
        s->range.kind->write(text, s->points[ends[i]].value);
        json_text(&j, names[i], text);
    }
    json_bool(&j, "monotone", is_monotone(s, low));
    json_unsigned(&j, "runs", total_runs(s));
    json_begin(&j, "points", '[');
    for (unsigned i = 0; i < s->count; i++) {
        const struct estimate w = interval_of(s, &s->points[i]);
        s->range.kind->write(text, s->points[i].value);
        json_begin(&j, NULL, '{');
        json_text(&j, "value", text);
        json_unsigned(&j, "shown", s->points[i].all.shown);
        json_unsigned(&j, "runs", s->points[i].all.runs);
        json_unsigned(&j, "tested", tested(s, &s->points[i]).runs);
        json_unsigned(&j, "shown_tested", tested(s, &s->points[i]).shown);
        json_real(&j, "share_low", true, w.low);
        json_real(&j, "share_high", true, w.high);
        json_end(&j, '}');
    }
    json_end(&j, ']');
    untested_put(&j, &s->untested);
    json_end(&j, '}');
}

/* Prints what the runs did not test, and then the points. Without text on standard output, the
 * first part goes to standard error if it explains a failure. */
static void print_opening(const struct search *s, bool fails)
{
    struct arena arena = {0};
    const char *untested = untested_words(&arena, &s->untested, UNTESTED_ALL);
    const bool prints = !s->request->json && !s->request->quiet;
    if (*untested != '\0' && prints)
        text_printf("%s\n\n", untested);
    else if (*untested != '\0' && fails)
        fprintf(text_err(), "%s\n", untested);
    if (prints)
        print_points(s);
    arena_free(&arena);
}

/* The points `low` and `low + 1` are not on different sides of the level. */
static enum exit_status refuse(const struct search *s, unsigned low, const char *expression)
{
    const struct point *p = &s->points[low];
    const bool low_known = side_of(s, p) != SIDE_UNKNOWN,
               high_known = side_of(s, p + 1) != SIDE_UNKNOWN;
    print_opening(s, true);
    if (low_known && high_known)
        return cli_fail(
            EXIT_FAILED,
            "`%s` has no threshold in this range: both ends are on the same side of the "
            "level; use a wider range or another --level, or look with `conclave sweep`",
            expression);
    if (!low_known && !high_known)
        return cli_fail(EXIT_FAILED,
                        "cannot tell whether `%s` has a threshold: at both ends of "
                        "the range, the runs ended early",
                        expression);
    return cli_fail(EXIT_FAILED,
                    "found no threshold of `%s`: it stays on one side of the level %s %s = %s, and "
                    "beyond that value, most runs did not test the scenario",
                    expression, low_known ? "up to" : "down to", s->range.key,
                    setting_of(&s->range, p[low_known ? 0 : 1].value).text);
}

static enum exit_status answer(const struct search *s, unsigned low, const char *expression)
{
    const enum side before = side_of(s, &s->points[low]), after = side_of(s, &s->points[low + 1]);
    const bool fails_strictly = s->request->strict && untested_any(&s->untested);
    if (before == after || before == SIDE_UNKNOWN || after == SIDE_UNKNOWN)
        return refuse(s, low, expression);
    print_opening(s, fails_strictly);
    if (s->request->json)
        print_json(s, low, expression);
    else if (!s->request->quiet)
        print_text(s, low, expression);
    if (!is_monotone(s, low))
        fprintf(text_err(),
                "note: the share rises and falls within the range, so there may be other "
                "thresholds\n");
    return fails_strictly ? EXIT_FAILED : EXIT_WELL;
}

static enum exit_status search(struct search *s, const char *expression)
{
    unsigned low = 0;
    enum exit_status status;
    struct scenario *own
        = load_scenario(&s->request->load, s->loaded, s->request->load.variant, NULL, 0, &status);
    if (own == NULL)
        return status;
    if (!s->request->quiet)
        advise_of_mistakes(text_err(), own);
    find_shape(&s->range, own);
    scenario_free(own);
    status = add_point(s, 0, s->range.low);
    if (status == EXIT_WELL)
        status = add_point(s, 1, s->range.high);
    if (status != EXIT_WELL)
        return status;
    find_usual(s);
    if (side_of(s, &s->points[0]) != side_of(s, &s->points[1]))
        status = bisect(s, &low);
    return status == EXIT_WELL ? answer(s, low, expression) : status;
}

/* ---- The command ----------------------------------------------------------------------------- */

static enum exit_status read_level(const struct threshold_request *request, struct search *s)
{
    const char *text = request->level, *why;
    uint64_t rate = UINT64_C(1) << 31;
    s->any = text != NULL && strcmp(text, "any") == 0;
    if (text != NULL && !s->any && !read_rate(text, strlen(text), &rate, &why))
        return cli_fail(EXIT_USAGE, "--level needs a share, for example 50%%, or `any`; `%s` %s",
                        text, why);
    if (!s->any && (rate == 0 || rate == UINT64_C(1) << 32))
        return cli_fail(EXIT_USAGE, "--level must lie between 0%% and 100%%; `any` finds the first "
                                    "value that shows the expression");
    s->level = (double) rate / 4294967296.0;
    return EXIT_WELL;
}

enum exit_status threshold_find(const struct threshold_request *request)
{
    const char *text = request->condition;
    struct search s = {.request = request, .progress = progress_begin(request->quiet)};
    struct loaded loaded;
    enum exit_status status;
    struct expression *e = load_expression("--for", text, &status);
    if (e == NULL)
        return status;
    s.expression = e;
    status = read_level(request, &s);
    if (status == EXIT_WELL)
        status = read_range_option(request, &s.range);
    if (status == EXIT_WELL && (status = load_document(request->load.path, &loaded)) == EXIT_WELL) {
        s.loaded = &loaded;
        interrupt_catch();
        status = search(&s, text);
        load_free(&loaded);
    }
    free(s.range.key);
    expression_free(e);
    return status;
}
