#include "analysis/plot/strips.h"

#include <math.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/plot/legend.h"
#include "analysis/plot/plot.h"
#include "analysis/plot/setup.h"

#define FAULT_NAMES_MAX 8u
#define RECURRING_MAX 3u   /* names of faults that recur; each needs a row */
#define LETTER_SHARE 0.014 /* of the time axis: what a fault's name reserves for each letter */
#define LABELLED_MAX 4u    /* a lane with more problems also gets their sums */

/* ---- The runs and the time ------------------------------------------------------------------- */

static int64_t wanted_seed(const struct plot_runs *runs, const struct plot_request *request)
{
    return request->has_seed || request->prefers_seed ? request->seed : runs->runs[0].seed;
}

static bool choose_runs(struct strips *s, struct plot_runs *runs,
                        const struct plot_request *request, unsigned most, struct failure *failure)
{
    const int64_t seed = wanted_seed(runs, request);
    for (unsigned series = 0; series < runs->series_count && s->run_count < most; series++) {
        const struct plot_run *run = NULL;
        for (const struct plot_run *r = runs->runs; r < runs->runs + runs->count; r++) {
            const bool is_asked = request->one_run ? r->id == request->run : r->seed == seed;
            const bool is_fallback = run == NULL && !request->one_run && !request->has_seed;
            if (r->series == series && (is_asked || is_fallback))
                run = r;
        }
        if (run == NULL)
            continue;
        const char *remarks = "";
        if (run->seed != seed && !request->one_run)
            remarks = chart_words(s->chart, " (seed %lld)", (long long) run->seed);
        if (run->ended_early)
            remarks = chart_words(s->chart, "%s (ended early, at %s)", remarks,
                                  phrase_seconds(run->duration).text);
        s->runs[s->run_count++] = (struct shown_run){
            run,
            .name = chart_words(s->chart, "%s%s", names_of_series(s->chart, runs, series), remarks),
            .label = chart_words(s->chart, "%s%s", names_for_csv(s->chart, runs, series), remarks)};
        s->to = fmax(s->to, run->duration);
    }
    return s->run_count > 0
           || failure_set_user(failure, "no run has the seed %lld; the first run has --seed %lld",
                               (long long) seed, (long long) runs->runs[0].seed);
}

static bool choose_time(struct strips *s, const char *range, struct failure *failure)
{
    struct chart_axis x = {.to = s->to > 0 ? s->to : 1, .unit = UNIT_SECONDS, .factor = 1};
    if (range != NULL && !wishes_set_range(s->chart, &x, 'x', range, failure))
        return false;
    if (range != NULL && x.from >= s->to)
        return failure_set_user(failure, "--x-range `%s`: the run ends at %s", range,
                                phrase_seconds(s->to).text);
    s->from = x.from;
    s->to = x.to;
    return true;
}

static bool describe_setup(struct database *database, const struct strips *s,
                           const struct plot_runs *runs, int64_t seed, struct failure *failure)
{
    struct plot_runs shown
        = {.runs = arena_array(&s->chart->arena, s->run_count, sizeof *shown.runs),
           .count = s->run_count,
           .groups = runs->groups,
           .contenders = runs->contenders};
    for (unsigned i = 0; i < s->run_count; i++)
        shown.runs[i] = *s->runs[i].run;
    const char *run = chart_words(s->chart, "one run%s, seed %lld", s->run_count > 1 ? " each" : "",
                                  (long long) seed);
    return s->is_observed || setup_describe(database, &shown, false, run, s->chart, failure);
}

struct strips *strips_begin(struct database *database, struct plot_runs *runs,
                            const struct plot_request *request, unsigned runs_max,
                            struct chart *chart, struct failure *failure)
{
    struct strips *s = arena_array(&chart->arena, 1, sizeof *s);
    struct shown_run *shown = arena_array(&chart->arena, runs_max, sizeof *shown);
    runs_group(runs, NULL, 0);
    *s = (struct strips){chart, shown, .is_observed = database_is_observed(database)};
    if (!choose_runs(s, runs, request, runs_max, failure)
        || !choose_time(s, request->x_range, failure))
        return NULL;
    for (struct shown_run *r = shown; r < shown + s->run_count; r++)
        if (!history_read(database, request->path, r->run, &chart->arena, &r->history, failure))
            return NULL;
    chart->title = chart_words(
        chart, "%s", s->run_count > 1 ? runs_title(runs, &chart->arena) : shown->run->scenario);
    const bool is_part = !request->one_run && s->run_count < runs->series_count;
    const struct phrase part
        = phrase_format("; %u of %u variants (--variant)", s->run_count, runs->series_count);
    const char *subject = s->run_count > 1 ? "One simulated run per variant" : "One simulated run";
    /* Among several runs, those with another seed have it in their names. */
    const int64_t seed = s->run_count > 1 ? wanted_seed(runs, request) : shown->run->seed;
    if (!describe_setup(database, s, runs, seed, failure))
        return NULL;
    /* With one run, no lane may have its name, which also says whether it ended early. */
    if (runs_max == 1 && (runs->series_count > 1 || shown->run->ended_early))
        chart->omission = chart_words(chart, "Only %s", shown->name);
    else if (is_part)
        chart->omission
            = chart_words(chart, "Only %u of %u variants", s->run_count, runs->series_count);
    if (!s->is_observed)
        chart_note(chart, "%s, seed %lld%s.", runs_max == 1 ? shown->name : subject,
                   (long long) seed, is_part ? part.text : "");
    for (const struct shown_run *r = shown; r < shown + s->run_count; r++)
        if (r->history.lacks_work)
            chart_note(chart, "A run could not be repeated, so its warm-ups, hangs and wind-downs "
                              "are not drawn.");
    return s;
}

bool strips_show(const struct strips *s, const struct span *span)
{
    return span->begin <= s->to && (span->end > s->from || span->begin == s->from);
}

double strips_round_up(double value)
{
    const double step = fmax(2, pow(10, floor(log10(fmax(value, 2) / 2))));
    return fmax(ceil(value / step), 1) * step;
}

/* ---- Strips ---------------------------------------------------------------------------------- */

void strips_add(struct strips *s, struct strip strip)
{
    strip.shade = s->faults;
    ARRAY_APPEND(&s->chart->arena, s->all, s->count, strip);
    s->height += strip.height;
}

void strips_add_text(struct strips *s, const char *text, const char *brief)
{
    struct strip line = {.height = 1.2};
    spans_add(&s->chart->arena, &line.spans,
              (struct span){SPAN_TEXT, s->from, s->to, text, .brief = brief});
    strips_add(s, line);
}

/* Outages that are less than a column apart become one span, which names their sum. Those with
 * more service than outage between them stay apart, because a solid bar would overstate them. */
static struct spans merge_outages(const struct strips *s, struct spans lane, unsigned *outages)
{
    const double column = (s->to - s->from) / STRIP_COLUMNS;
    struct spans merged = {0};
    unsigned last = 0, parts = 0;
    double sum = 0;
    EACH_SPAN (span, lane) {
        const bool is_outage = span->kind == SPAN_OUTAGE && strips_show(s, span);
        const double length = fmin(span->end, s->to) - fmax(span->begin, s->from);
        const double gap = parts > 0 ? span->begin - merged.all[last].end : (double) INFINITY;
        if (is_outage && gap < fmin(column, sum / fmax(parts, 1))) {
            struct span *whole = &merged.all[last];
            sum += length;
            whole->end = span->end;
            whole->brief = chart_words(s->chart, "%s total", phrase_seconds(sum).text);
            whole->text
                = chart_words(s->chart, "%s in %u outages", phrase_seconds(sum).text, ++parts);
            continue;
        }
        spans_add(&s->chart->arena, &merged, *span);
        if (is_outage) {
            last = merged.count - 1;
            parts = 1;
            sum = length;
            ++*outages;
        }
    }
    return merged;
}

static const char *sum_words(struct chart *chart, const double time[SPAN_KINDS],
                             const unsigned count[SPAN_KINDS])
{
    const struct phrase outages
        = phrase_format("%s, total %s", phrase_counted(count[SPAN_OUTAGE], "outage").text,
                        phrase_seconds(time[SPAN_OUTAGE]).text);
    const char *split = count[SPAN_SPLIT] == 0 ? ""
                                               : chart_words(chart, "split brain for %s; ",
                                                             phrase_seconds(time[SPAN_SPLIT]).text);
    return chart_words(chart, "%s%s", split, count[SPAN_OUTAGE] > 0 ? outages.text : "no outage");
}

void strips_add_lane(struct strips *s, const struct history *history, const char *name)
{
    double time[SPAN_KINDS] = {0};
    unsigned count[SPAN_KINDS] = {0};
    EACH_SPAN (span, history->lane)
        if (strips_show(s, span)) {
            char words[WORDING_TEXT_MAX];
            if (span->text != NULL)
                span->text = chart_words(s->chart, "%s",
                                         wording_text(words, &s->chart->wording, span->text));
            count[span->kind]++;
            time[span->kind] += fmin(span->end, s->to) - fmax(span->begin, s->from);
        }
    EACH_SPAN (storm, history->storms)
        count[SPAN_STORM] += strips_show(s, storm);
    unsigned bars = 0;
    const struct spans lane = merge_outages(s, history->lane, &bars);
    const bool is_busy = bars > LABELLED_MAX || count[SPAN_SPLIT] > LABELLED_MAX;
    const char *sums = is_busy ? sum_words(s->chart, time, count) : NULL;
    if (s->has_names_above) {
        strips_add_text(s, is_busy ? chart_words(s->chart, "%s: %s", name, sums) : name, name);
        strips_add(s, (struct strip){.height = 1.8, .spans = lane, .has_total = is_busy});
    } else {
        strips_add(s, (struct strip){name, s->run_count > 8 ? 1.5 : 2.4, .spans = lane,
                                     .has_total = is_busy});
    }
    if (count[SPAN_STORM] > 0)
        strips_add(s, (struct strip){.height = 1.2, .spans = history->storms});
    if (is_busy && !s->has_names_above)
        strips_add_text(s, sums, NULL);
    strips_add(s, (struct strip){.height = s->run_count > 8 ? 0.1 : 0.3});
}

/* ---- Faults ---------------------------------------------------------------------------------- */

/* Faults with the same name share one label. Too many names give way to coarser ones. */
enum naming { BY_TARGET, BY_KIND, ALL_ALIKE };

struct fault_group {
    const char *name;
    struct spans faults;
    double begin, end; /* with the room for its name */
    bool is_placed;
};

/* Returns the number of groups; more than FAULT_NAMES_MAX if there are too many. */
static unsigned group_faults(const struct strips *s, struct spans faults, enum naming naming,
                             struct fault_group *groups)
{
    unsigned count = 0, recurring = 0;
    EACH_SPAN (f, faults) {
        const char *name = naming == BY_TARGET ? f->text : naming == BY_KIND ? f->brief : "various";
        const double room = fmin((double) (strlen(name) + 1) * LETTER_SHARE, 1) * (s->to - s->from);
        struct fault_group *g = groups;
        if (!strips_show(s, f))
            continue;
        while (g < groups + count && strcmp(g->name, name) != 0)
            g++;
        if (g == groups + count) {
            if (++count > FAULT_NAMES_MAX)
                break;
            *g = (struct fault_group){name, .begin = fmin(fmax(f->begin, s->from), s->to - room)};
        }
        g->end = fmax(g->end, fmax(f->end, g->begin + room));
        spans_add(&s->chart->arena, &g->faults, *f);
        recurring += g->faults.count == 3;
    }
    return recurring > (naming == BY_TARGET ? 2 : RECURRING_MAX) ? FAULT_NAMES_MAX + 1 : count;
}

/* Entries with one name that begin together are one failure. */
static unsigned count_times(const struct fault_group *g)
{
    unsigned times = 0;
    EACH_SPAN (f, g->faults)
        times += f == g->faults.all || !f->is_named || f->begin != f[-1].begin;
    return times;
}

/* A line of names and a line of bars, for those groups that have room beside each other. */
static void add_fault_row(struct strips *s, struct fault_group *g, const struct fault_group *end,
                          const char *name)
{
    struct arena *arena = &s->chart->arena;
    struct strip names = {name, .height = 1.15}, bars = {.height = 0.2};
    for (double free_from = -INFINITY; g < end; g++) {
        if (g->is_placed || g->begin < free_from)
            continue;
        const struct span *first = g->faults.all;
        struct span label = {SPAN_TEXT, first->begin, s->to, g->name, .brief = first->brief};
        if (count_times(g) > 1) {
            label.text = arena_format(arena, "%s, %u times", g->name, count_times(g));
            label.brief = g->name;
        }
        if (names.spans.count > 0)
            names.spans.all[names.spans.count - 1].end = label.begin;
        spans_add(arena, &names.spans, label);
        EACH_SPAN (f, g->faults)
            spans_add(arena, &bars.spans, (struct span){SPAN_FAULT, f->begin, .end = f->end});
        g->is_placed = true;
        free_from = g->end;
    }
    strips_add(s, names);
    strips_add(s, bars);
}

static bool are_same(struct spans a, struct spans b)
{
    for (unsigned i = 0; i < a.count && i < b.count; i++)
        if (a.all[i].begin != b.all[i].begin || a.all[i].end != b.all[i].end
            || strcmp(a.all[i].text, b.all[i].text) != 0)
            return false;
    return a.count == b.count;
}

/* What two faults of one kind have in common: their entry, such as "crash dc2", or the kind. */
static const char *common_name(const struct span *a, const struct span *b)
{
    const bool have_entries = a->entry != NULL && b->entry != NULL;
    const bool is_general = strcmp(a->text, a->brief) == 0 || strcmp(b->text, b->brief) == 0;
    return have_entries && !is_general && strcmp(a->entry, b->entry) == 0 ? a->entry : a->brief;
}

/* A fault that hit different nodes in the runs gets one name, so that they share its row. Variants
 * with other entries keep the names that the user gave. */
static void drop_different_targets(const struct strips *s)
{
    const struct spans first = s->runs->history.faults;
    for (unsigned turn = 0; turn < 2 * s->run_count; turn++) {
        const struct spans other = s->runs[turn % s->run_count].history.faults;
        for (unsigned i = 0; i < first.count && other.count == first.count; i++) {
            struct span *a = &first.all[i], *b = &other.all[i];
            const bool both_hit = *a->node != '\0' && *b->node != '\0';
            const bool are_alike = strcmp(a->brief, b->brief) == 0 && !a->is_named && !b->is_named;
            if (both_hit && are_alike && strcmp(a->text, b->text) != 0)
                a->text = b->text = common_name(a, b);
        }
    }
}

void strips_add_faults(struct strips *s, struct spans faults)
{
    struct fault_group groups[FAULT_NAMES_MAX] = {};
    unsigned count = FAULT_NAMES_MAX + 1;
    if (s->count == 0)
        drop_different_targets(s);
    if (are_same(s->faults, faults))
        return;
    for (enum naming naming = BY_TARGET; count > FAULT_NAMES_MAX; naming++)
        count = group_faults(s, faults, naming, groups);
    s->faults = (struct spans){0};
    for (unsigned i = 0; i < count; i++)
        if (!groups[i].is_placed)
            add_fault_row(s, groups, groups + count,
                          i == 0 && !s->has_names_above ? "faults" : NULL);
    s->faults = faults;
    strips_add(s, (struct strip){.height = 0.3});
}

/* ---- The panel ------------------------------------------------------------------------------- */

extern const char strips_gp[];

void strips_end(struct strips *s, const char *y_label)
{
    struct chart *chart = s->chart;
    struct chart_panel *p = chart_panel(chart);
    const double length = s->to - s->from, unit = length >= 7200 ? 3600 : length > 600 ? 60 : 1;
    s->unit = unit > 60 ? "h" : unit > 1 ? "min" : "s";
    p->x = (struct chart_axis){
        chart_words(chart, "%s (%s)", s->is_observed ? "Time in the logs" : "Simulated time",
                    s->unit),
        s->from / unit, s->to / unit, .unit = UNIT_SECONDS, .factor = 1 / unit};
    /* The panel gives each unit of an axis with names the lines that the longest name needs. */
    double top = 0, pitch = s->height;
    for (unsigned i = 0; i < s->count; i++)
        if (s->all[i].name != NULL && strlen(s->all[i].name) > strlen("faults"))
            pitch = fmin(pitch, s->all[i].height);
    p->y = (struct chart_axis){y_label, s->height / pitch, 0, .kind = MARKS_NAMES};
    for (unsigned i = 0; i < s->count; i++) {
        const struct strip *t = &s->all[i];
        if (t->name != NULL)
            chart_mark(chart, &p->y, (top + t->height / 2) / pitch, t->name);
        for (int half = 0; t->most > 0 && half <= 2; half++)
            chart_mark(chart, &p->y, (top + t->height * (2 - half) / 2) / pitch,
                       phrase_format("%.15g", t->least + (t->most - t->least) * half / 2).text);
        top += t->height;
    }
    p->height = s->height * SHEET_LINE;
    p->least_height = 0.85 * p->height;
    chart->strips = s;
    chart->script = strips_gp;
    chart->wide = true;
    strips_explain(s);
}
