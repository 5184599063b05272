#include "analysis/search/threshold.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/interrupt.h"
#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/compare/share.h"
#include "analysis/runner/advise.h"
#include "analysis/runner/batch.h"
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
    r->key = strndup(vary->texts[0], (size_t) (equals - vary->texts[0]));
    return r->key == NULL ? cli_fail(EXIT_MACHINE, "out of memory") : EXIT_WELL;
}

/* ---- Points ---------------------------------------------------------------------------------- */

struct point {
    int64_t value;
    uint64_t shown, runs;
    const struct expression *expression;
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
};

static bool count_run(void *context, const struct run_record *record)
{
    struct point *p = context;
    p->runs++;
    p->shown += expression_shows(p->expression, record->result.metrics);
    return true;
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
    const bool good = batch_run(&batch, count_run, p, &failure);
    progress_end(&s->progress);
    scenario_free(scenario);
    return good ? EXIT_WELL : cli_fail_with(&failure);
}

/* Whether the share at this point has reached the level. */
static bool is_beyond(const struct search *s, const struct point *p)
{
    return s->any ? p->shown > 0 : (double) p->shown >= s->level * (double) p->runs;
}

static enum exit_status add_point(struct search *s, unsigned at, int64_t value)
{
    struct point p = {.value = value, .expression = s->expression};
    enum exit_status status = run_point(s, &p);
    if (status != EXIT_WELL)
        return status;
    memmove(&s->points[at + 1], &s->points[at], (s->count - at) * sizeof *s->points);
    s->points[at] = p;
    s->count++;
    return EXIT_WELL;
}

/* Halves the gap between the last point before the threshold and the first one behind it. */
static enum exit_status bisect(struct search *s, unsigned *low)
{
    int64_t step = (s->range.high - s->range.low) / RESOLUTION;
    if (step < 1)
        step = 1;
    bool beyond = is_beyond(s, &s->points[0]);
    *low = 0;
    while (s->points[*low + 1].value - s->points[*low].value > step && s->count < POINTS_MAX) {
        int64_t middle
            = s->points[*low].value + (s->points[*low + 1].value - s->points[*low].value) / 2;
        int64_t even = s->range.low + (middle - s->range.low) / step * step;
        enum exit_status status
            = add_point(s, *low + 1, even > s->points[*low].value ? even : middle);
        if (status != EXIT_WELL)
            return status;
        if (is_beyond(s, &s->points[*low + 1]) == beyond)
            ++*low;
    }
    return EXIT_WELL;
}

/* ---- The result ------------------------------------------------------------------------------ */

static int side_of(const struct search *s, const struct point *p)
{
    struct share_interval i = share_wilson_95(p->shown, p->runs);
    if (s->any)
        return p->shown > 0 ? 1 : -1;
    return i.low > s->level ? 1 : i.high < s->level ? -1 : 0;
}

/* The nearest points whose whole confidence interval is on one side of the level; else the ends. */
static void find_confidence(const struct search *s, unsigned low, unsigned *from, unsigned *to)
{
    int side = is_beyond(s, &s->points[low]) ? 1 : -1;
    *from = low;
    *to = low + 1;
    while (*from > 0 && side_of(s, &s->points[*from]) != side)
        --*from;
    while (*to + 1 < s->count && side_of(s, &s->points[*to]) != -side)
        ++*to;
}

static bool is_monotone(const struct search *s, unsigned low)
{
    bool beyond = is_beyond(s, &s->points[low]);
    for (unsigned i = 0; i < s->count; i++)
        if (is_beyond(s, &s->points[i]) != (i <= low ? beyond : !beyond))
            return false;
    return true;
}

static uint64_t total_runs(const struct search *s)
{
    uint64_t runs = 0;
    for (unsigned i = 0; i < s->count; i++)
        runs += s->points[i].runs;
    return runs;
}

static void print_points(const struct search *s)
{
    text_printf("  %-24s  %10s  %8s   95 %% interval\n", s->range.key, "true for", "share");
    for (unsigned i = 0; i < s->count; i++) {
        const struct point *p = &s->points[i];
        struct share_interval w = share_wilson_95(p->shown, p->runs);
        text_printf("  %-24s  %10" PRIu64 "  %6.2f %%   %.2f .. %.2f %%\n",
                    setting_of(&s->range, p->value).text, p->shown,
                    100 * (double) p->shown / (double) p->runs, 100 * w.low, 100 * w.high);
    }
}

static void print_text(const struct search *s, unsigned low, const char *expression)
{
    unsigned from, to;
    const struct point *p = &s->points[low];
    print_points(s);
    text_printf("\n`%s` %s%s between %s = %s and %s\n", expression,
                is_beyond(s, p) ? "stops holding" : "begins to hold",
                s->any ? "" : phrase_format(" for %.4g %% of the seeds", 100 * s->level).text,
                s->range.key, setting_of(&s->range, p[0].value).text,
                setting_of(&s->range, p[1].value).text);
    find_confidence(s, low, &from, &to);
    if (s->any)
        text_printf(
            "Where it held for no seed, its probability is below %.2g %% (95 %% confidence).\n",
            100 * share_wilson_95(0, p->runs).high);
    else
        text_printf("With 95 %% confidence, the threshold lies between %s and %s.\n",
                    setting_of(&s->range, s->points[from].value).text,
                    setting_of(&s->range, s->points[to].value).text);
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
        struct share_interval w = share_wilson_95(s->points[i].shown, s->points[i].runs);
        s->range.kind->write(text, s->points[i].value);
        json_begin(&j, NULL, '{');
        json_text(&j, "value", text);
        json_unsigned(&j, "shown", s->points[i].shown);
        json_unsigned(&j, "runs", s->points[i].runs);
        json_real(&j, "share_low", true, w.low);
        json_real(&j, "share_high", true, w.high);
        json_end(&j, '}');
    }
    json_end(&j, ']');
    json_end(&j, '}');
}

static enum exit_status answer(const struct search *s, unsigned low, const char *expression)
{
    if (s->request->json)
        print_json(s, low, expression);
    else if (!s->request->quiet)
        print_text(s, low, expression);
    if (!is_monotone(s, low))
        fprintf(text_err(),
                "note: the share rises and falls within the range, so there may be other "
                "thresholds\n");
    return EXIT_WELL;
}

static enum exit_status search(struct search *s, const char *expression)
{
    unsigned low;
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
    if (is_beyond(s, &s->points[0]) == is_beyond(s, &s->points[1])) {
        if (!s->request->json && !s->request->quiet)
            print_points(s);
        return cli_fail(
            EXIT_FAILED,
            "`%s` has no threshold in this range: both ends are on the same side of the "
            "level; use a wider range or another --level, or look with `conclave sweep`",
            expression);
    }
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
