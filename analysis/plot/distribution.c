/* The plots `downtime` and `election-time`: for each variant, the share of outages or elections
 * that ended within a time. The form is that of figure 16 in Ongaro's thesis. Many variants have a
 * row each instead of a curve. */
#include <limits.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/phrase.h"
#include "analysis/compare/sample.h"
#include "analysis/plot/legend.h"
#include "analysis/plot/plot.h"
#include "analysis/plot/scale.h"
#include "analysis/plot/ticks.h"
#include "analysis/store/read/events.h"

#define ROWS_MAX 60u /* a picture with more rows would be higher than programs can show */
#define POINTS_MAX 1000u
#define STEPS 19u      /* so many percentiles tell whether two curves overlap */
#define LEFT_EDGE 1e-6 /* s; a log axis has no 0, so shorter times are drawn here */

/* The times of one series in seconds, ascending. `open` further elections had not ended when their
 * run ended. */
struct sample {
    double *times;
    unsigned count, open;
    double simulated; /* time of all runs, in s */
};

static int by_time(const void *a, const void *b)
{
    double left = *(const double *) a, right = *(const double *) b;
    return (left > right) - (left < right);
}

static bool read_samples(struct database *database, const struct plot_runs *runs,
                         enum period_kind kind, struct sample *samples, struct failure *failure)
{
    struct stored_period period;
    struct selection periods = select_periods(database, ALL_RUNS, kind, &period, failure);
    bool good = true;
    while (good && selection_next(&periods)) {
        const struct plot_run *run = runs_find(runs, period.run);
        if (run == NULL)
            continue;
        struct sample *s = &samples[run->series];
        if (period.open)
            s->open++;
        else
            good = ARRAY_APPEND(NULL, s->times, s->count, period.length)
                   || failure_set(failure, "out of memory");
    }
    good = selection_close(&periods) && good;
    for (unsigned i = 0; good && i < runs->series_count; i++)
        if (samples[i].count > 0)
            qsort(samples[i].times, samples[i].count, sizeof *samples[i].times, by_time);
    return good;
}

/* As in the tables, a percentile is that of the times that ended. An open one may have begun just
 * before the end of its run, so it need not be among the longest. */
static double percentile(const struct sample *s, double share)
{
    return s->count == 0 ? NAN : sample_quantile(s->times, s->count, share);
}

static struct phrase time_at(const struct sample *s, double share)
{
    return phrase_seconds(percentile(s, share));
}

/* "p50 183 ms, p90 250 ms, p99 1.2 s (n = 120; 3 more did not end)", or "none in 60 h" */
static const char *remark(struct arena *arena, const struct sample *s)
{
    if (s->count + s->open == 0)
        return builder_format(arena, "none in %s", phrase_seconds(s->simulated).text);
    if (s->count == 0)
        return builder_format(arena, "%u began and did not end", s->open);
    return builder_format(arena, "p50 %s, p90 %s, p99 %s (n = %u%s)", time_at(s, 0.5).text,
                          time_at(s, 0.9).text, time_at(s, 0.99).text, s->count,
                          s->open > 0 ? phrase_format("; %u more did not end", s->open).text : "");
}

static double drawn_time(const struct scale *x, double time)
{
    return (x->axis.logarithmic && time < LEFT_EDGE ? LEFT_EDGE : time) * x->unit.factor;
}

static void write_row(struct chart *chart, const struct scale *x, unsigned series, double time,
                      double share)
{
    chart_cell(chart, series);
    chart_cell_drawn(chart, drawn_time(x, time), time);
    chart_cell(chart, share);
}

/* Writes all steps of the curve, or POINTS_MAX of them with the first and the last. */
static void write_curve(struct chart *chart, const struct scale *x, unsigned series,
                        const struct sample *s, const char *label)
{
    double all = s->count + s->open;
    write_row(chart, x, series, s->times[0], 0);
    chart_cell_text(chart, label);
    chart_row_end(chart);
    unsigned rows = s->count < POINTS_MAX ? s->count : POINTS_MAX;
    for (unsigned i = 0; i < rows; i++) {
        unsigned at
            = rows == s->count ? i : (unsigned) ((uint64_t) i * (s->count - 1) / (rows - 1));
        write_row(chart, x, series, s->times[at], 100 * (at + 1) / all);
        chart_cell_text(chart, label);
        chart_row_end(chart);
    }
    chart_series_end(chart);
}

static const double marked[] = {0.5, 0.9, 0.99};
#define MARKED (sizeof marked / sizeof *marked)

/* Writes a row for each variant, in their order. */
static void write_rows(struct chart *chart, struct chart_panel *panel, const struct scale *x,
                       const struct plot_runs *runs, const struct sample *samples)
{
    unsigned least = UINT_MAX, most = 0;
    panel->y = chart_names(runs->series_count, true);
    chart_block(chart, "rows", NULL);
    for (unsigned i = 0; i < runs->series_count; i++) {
        const struct sample *s = &samples[i];
        const char *name = legend_row_name(chart, runs, i);
        if (s->count == 0)
            name = chart_words(chart, "%s: %s", name, remark(&chart->arena, s));
        else if (s->open > 0)
            name = chart_words(chart, "%s (%u did not end)", name, s->open);
        chart_mark(chart, &panel->y, i + 1, name);
        least = s->count > 0 && s->count < least ? s->count : least;
        most = s->count > most ? s->count : most;
        chart_cell(chart, i + 1);
        chart_cell(chart, drawn_time(x, percentile(s, 0.5)));
        chart_cell(chart, drawn_time(x, percentile(s, 0.9)));
        chart_cell(chart, drawn_time(x, s->count > 0 ? s->times[0] : NAN));
        chart_cell(chart, drawn_time(x, percentile(s, 1)));
        chart_row_end(chart);
    }
    chart_block_end(chart);
    chart_entry(chart, (struct chart_entry){"median", .point = "linetype 1 pointsize 0.7 * dot"});
    chart_entry(chart, (struct chart_entry){"p90", .point = "linetype 2"});
    chart_entry(chart, (struct chart_entry){"shortest to longest", .line = "linetype 5"});
    chart_note(chart, "n = %s%u per row.", least < most ? phrase_format("%u to ", least).text : "",
               most);
}

static void write_marks(struct chart *chart, struct chart_panel *panel, const struct scale *x,
                        const struct plot_runs *runs, const struct sample *samples)
{
    struct legend_entry legend[CHART_COLOURS];
    double places[CHART_COLOURS * STEPS];
    chart_block(chart, "marks", NULL);
    for (unsigned i = 0, series = 0; i < runs->series_count; i++) {
        const struct sample *s = &samples[i];
        legend[i] = (struct legend_entry){s->count > 0, remark(&chart->arena, s)};
        series += s->count > 0;
        for (unsigned k = 0; s->count > 0 && k < MARKED; k++) {
            const double ended = s->count / (double) (s->count + s->open);
            write_row(chart, x, series, percentile(s, marked[k]), 100 * marked[k] * ended);
            chart_row_end(chart);
        }
        for (unsigned k = 0; k < STEPS; k++)
            places[i * STEPS + k]
                = ticks_place(&x->axis, drawn_time(x, percentile(s, (k + 1.0) / (STEPS + 1))));
    }
    chart_block_end(chart);
    panel->y = (struct chart_axis){.to = 100};
    legend_write(chart, runs, legend, true);
    chart_note(chart, "Marks: p50, p90, p99.");
    legend_note_overlaps(chart, runs, places, STEPS);
}

/* What a plot shows. */
struct subject {
    enum period_kind kind;
    const char *time, *share; /* the labels of the axes */
    const char *things;       /* "outages" */
    enum chart_log log;
};

static void write_all(struct chart *chart, const struct plot_runs *runs,
                      const struct sample *samples, const struct subject *subject)
{
    struct extent extent = {0};
    bool tiny = false;
    for (const struct sample *s = samples; s < samples + runs->series_count; s++)
        if (s->count > 0) {
            tiny = tiny || s->times[0] < LEFT_EDGE;
            extent_add(&extent, fmax(s->times[0], LEFT_EDGE), NAN, NAN);
            extent_add(&extent, fmax(s->times[s->count - 1], LEFT_EDGE), NAN, NAN);
        }
    const bool in_rows = runs->series_count > CHART_COLOURS;
    const struct scale x = scale_make(chart, &extent, UNIT_SECONDS, subject->time, subject->log);
    struct chart_panel *panel = chart_panel(chart);
    chart->title = chart_words(chart, "%s", runs_title(runs));
    chart_note(chart, "%s.", phrase_counted(runs->count, "run").text);
    chart_number(chart, "in_rows", in_rows);
    chart_block(chart, "curves", "series,time_s,share_percent,label");
    for (unsigned i = 0, series = 0; i < runs->series_count; i++)
        if (samples[i].count > 0)
            write_curve(chart, &x, ++series, &samples[i], runs->labels[i]);
    chart_block_end(chart);
    if (in_rows)
        write_rows(chart, panel, &x, runs, samples);
    else
        write_marks(chart, panel, &x, runs, samples);
    panel->x = x.axis;
    panel->y.label = in_rows ? NULL : subject->share;
    if (tiny && x.axis.logarithmic)
        chart_note(chart, "Shorter times are drawn at 1\u00a0µs.");
}

static bool build(struct database *database, struct plot_runs *runs, const struct subject *subject,
                  struct chart *chart, struct failure *failure)
{
    if (!runs_group(runs, NULL, 0))
        return failure_set(failure, "out of memory");
    if (runs->series_count > ROWS_MAX)
        return failure_set_user(
            failure,
            "one picture shows at most %u variants, but there are %u; choose some with "
            "--variant NAME, which can be repeated",
            ROWS_MAX, runs->series_count);
    struct sample samples[ROWS_MAX] = {0};
    for (unsigned i = 0; i < runs->count; i++)
        samples[runs->runs[i].series].simulated += runs->runs[i].duration;
    bool good = read_samples(database, runs, subject->kind, samples, failure);
    unsigned ended = 0, open = 0;
    for (unsigned i = 0; i < runs->series_count; i++) {
        ended += samples[i].count;
        open += samples[i].open;
    }
    if (good && ended == 0 && open > 0)
        good = chart_empty(chart, "no %s ended in these runs; %u lasted to the end of a run",
                           subject->things, open)
               || failure_set(failure, "out of memory");
    else if (good && ended == 0)
        good = chart_empty(chart, "no %s ended in these runs", subject->things)
               || failure_set(failure, "out of memory");
    else if (good)
        write_all(chart, runs, samples, subject);
    for (unsigned i = 0; i < runs->series_count; i++)
        free(samples[i].times);
    return good;
}

static bool build_downtime(struct database *database, struct plot_runs *runs,
                           const struct plot_request *request, struct chart *chart,
                           struct failure *failure)
{
    const struct subject subject = {PERIOD_OUTAGE, "Length of the outage", "Outages that ended (%)",
                                    "outages", request->x_log};
    return build(database, runs, &subject, chart, failure);
}

static bool build_election_time(struct database *database, struct plot_runs *runs,
                                const struct plot_request *request, struct chart *chart,
                                struct failure *failure)
{
    const struct subject subject = {PERIOD_ELECTION, "Length of the election",
                                    "Elections that ended (%)", "elections", request->x_log};
    return build(database, runs, &subject, chart, failure);
}

extern const char distribution_gp[];

const struct plot_kind downtime_plot = {
    .name = "downtime",
    .about = "share of outages that ended within a time, for each variant, with p50, p90, p99",
    .script = distribution_gp,
    .logs_x = true,
    .build = build_downtime,
};

const struct plot_kind election_time_plot = {
    .name = "election-time",
    .about = "share of elections that ended within a time, for each variant, with p50, p90, p99",
    .script = distribution_gp,
    .logs_x = true,
    .build = build_election_time,
};
