#include "analysis/search/threshold.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/interrupt.h"
#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/problems/untested.h"
#include "analysis/runner/batch.h"
#include "analysis/runner/warnings.h"
#include "analysis/search/condition.h"
#include "analysis/search/threshold_range.h"
#include "analysis/statistics/estimate.h"
#include "scenarios/language/read/objectives.h"
#include "scenarios/language/text/units.h"

#define RESOLUTION 1000 /* the search ends at this part of the range */
#define POINTS_MAX 64u

/* ---- Points ---------------------------------------------------------------------------------- */

#define GAPS_MAX 8u /* runs with more gaps count as having so many */

struct point_tally {
    uint64_t shown, runs;
    uint64_t undecided; /* beside `runs`; see search_condition_in() */
};

struct point {
    int64_t value;
    struct point_tally all;
    /* By the number of entries that never hit, plus one if the run never had a leader. */
    struct point_tally by_gaps[GAPS_MAX + 1];
};

struct search {
    const struct threshold_request *request;
    const struct loaded *loaded;
    struct search_condition condition;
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
    const enum truth truth = search_condition_in(s->condition, &record->result);
    const bool shows = truth == TRUTH_TRUE;
    const unsigned gaps = asks_for_gaps(s->request->condition) ? 0 : count_gaps(&record->result);
    untested_add(&s->untested, &untested);
    s->running->all.runs++;
    s->running->all.shown += shows;
    s->running->by_gaps[gaps].runs += truth != TRUTH_UNDECIDED;
    s->running->by_gaps[gaps].undecided += truth == TRUTH_UNDECIDED;
    s->running->by_gaps[gaps].shown += shows;
    return true;
}

/* The runs that count. */
static struct point_tally tested(const struct search *s, const struct point *p)
{
    struct point_tally sum = {0};
    for (unsigned gaps = 0; gaps <= s->usual_gaps; gaps++) {
        sum.runs += p->by_gaps[gaps].runs;
        sum.shown += p->by_gaps[gaps].shown;
        sum.undecided += p->by_gaps[gaps].undecided;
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

static struct scenario *scenario_at(const struct search *s, int64_t value, enum exit_status *status)
{
    const struct load_request *load = &s->request->load;
    const struct phrase setting = range_setting(&s->range, value);
    const struct override more = {.key = s->range.key, .value = setting.text};
    return load_scenario(load, s->loaded, load->variant, &more, 1, status);
}

static enum exit_status run_point(struct search *s, struct point *p)
{
    const struct threshold_request *r = s->request;
    struct failure failure = {0};
    enum exit_status status;
    struct scenario *scenario = scenario_at(s, p->value, &status);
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
    const struct point_tally t = tested(s, p);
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

/* An undecided run can belong to either side. */
static struct estimate interval_of(const struct search *s, const struct point *p)
{
    const struct point_tally t = tested(s, p);
    if (t.runs == 0)
        return (struct estimate){.high = 1};
    const uint64_t runs = t.runs + t.undecided;
    return (struct estimate){.low = estimate_share(t.shown, runs, Z_FIXED).low,
                             .high = estimate_share(t.shown + t.undecided, runs, Z_FIXED).high};
}

/* The side of the whole confidence interval. */
static enum side sure_side_of(const struct search *s, const struct point *p)
{
    const struct estimate i = interval_of(s, p);
    const bool is_sure = s->any || i.low > s->level || i.high < s->level;
    return is_sure ? side_of(s, p) : SIDE_UNKNOWN;
}

/* The nearest points whose whole confidence interval is on one side of the level; else the ends.
 * False: the interval at such an end includes the level, so the threshold can lie beyond it. */
static bool find_confidence(const struct search *s, unsigned low, unsigned *from, unsigned *to)
{
    *from = low;
    *to = low + 1;
    while (*from > 0 && sure_side_of(s, &s->points[*from]) != side_of(s, &s->points[low]))
        --*from;
    while (*to + 1 < s->count
           && sure_side_of(s, &s->points[*to]) != side_of(s, &s->points[low + 1]))
        ++*to;
    return sure_side_of(s, &s->points[*from]) == side_of(s, &s->points[low])
           && sure_side_of(s, &s->points[*to]) == side_of(s, &s->points[low + 1]);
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
        const struct point_tally t = tested(s, p);
        const struct estimate w = interval_of(s, p);
        text_printf("  %-24s", range_setting(&s->range, p->value).text);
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
    const bool is_confident = find_confidence(s, low, &from, &to);
    text_printf("\n`%s` %s%s between %s = %s and %s%s\n", expression,
                stops ? "stops holding" : "begins to hold",
                s->any ? ""
                       : phrase_format(" for %.4g %% of the %s", 100 * s->level,
                                       leaves_runs_out(s) ? "tested runs" : "seeds")
                             .text,
                s->range.key, range_setting(&s->range, s->points[from].value).text,
                range_setting(&s->range, s->points[to].value).text,
                s->any || !is_confident ? "" : " (95 % confidence)");
    if (!is_confident)
        text_line(
            "The runs cannot rule out a threshold beyond this range. Add seeds, or widen it.");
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
    const bool is_confident = find_confidence(s, low, &ends[2], &ends[3]);
    json_begin(&j, NULL, '{');
    json_text(&j, "expression", expression);
    json_text(&j, "key", s->range.key);
    json_real(&j, "level", !s->any, s->level);
    for (unsigned i = 0; i < 4; i++) {
        s->range.kind->write(text, s->points[ends[i]].value);
        json_text(&j, names[i], text);
    }
    json_bool(&j, "confident", is_confident);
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
                        "the range, the runs ended early, or before they decided it",
                        expression);
    return cli_fail(EXIT_FAILED,
                    "found no threshold of `%s`: it stays on one side of the level %s %s = %s, and "
                    "beyond that value, most runs did not test the scenario, or ended undecided",
                    expression, low_known ? "up to" : "down to", s->range.key,
                    range_setting(&s->range, p[low_known ? 0 : 1].value).text);
}

static enum exit_status answer(const struct search *s, unsigned low, const char *expression)
{
    const enum side before = side_of(s, &s->points[low]), after = side_of(s, &s->points[low + 1]);
    if (before == after || before == SIDE_UNKNOWN || after == SIDE_UNKNOWN)
        return refuse(s, low, expression);
    print_opening(s, false);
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

/* The varied key itself can be idle. */
static enum exit_status advise_on_ends(const struct search *s)
{
    enum exit_status status;
    struct scenario *ends[2] = {scenario_at(s, s->range.low, &status)};
    if (ends[0] != NULL)
        ends[1] = scenario_at(s, s->range.high, &status);
    if (ends[1] != NULL) {
        warnings_report(&s->request->load, s->loaded, ends, 2,
                        (struct warnings_options){.quiet = s->request->quiet,
                                                  .is_brief = true,
                                                  .omits_notes = true,
                                                  .vary = s->request->vary});
        status = EXIT_WELL;
    }
    scenario_free(ends[0]);
    scenario_free(ends[1]);
    return status;
}

static enum exit_status search(struct search *s, const char *expression)
{
    unsigned low = 0;
    enum exit_status status;
    struct scenario *own
        = load_scenario(&s->request->load, s->loaded, s->request->load.variant, NULL, 0, &status);
    if (own == NULL)
        return status;
    range_fit(&s->range, own);
    scenario_free(own);
    status = advise_on_ends(s);
    if (status == EXIT_WELL)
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
    struct arena arena = {0};
    s.condition = (struct search_condition){e, expression_comparisons(&arena, e)};
    status = read_level(request, &s);
    if (status == EXIT_WELL)
        status = range_read(&request->vary, &s.range);
    if (status == EXIT_WELL && (status = load_document(request->load.path, &loaded)) == EXIT_WELL) {
        s.loaded = &loaded;
        interrupt_catch();
        status = search(&s, text);
        load_free(&loaded);
    }
    free(s.range.key);
    arena_free(&arena);
    expression_free(e);
    return status;
}
