/* The plot `distribution`: all values of a metric, for each variant. Its CDF has the form of
 * figure 16 in Ongaro's thesis. */
#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/join.h"
#include "analysis/base/phrase.h"
#include "analysis/plot/caveats.h"
#include "analysis/plot/legend.h"
#include "analysis/plot/plot.h"
#include "analysis/plot/points.h"
#include "analysis/plot/scale.h"
#include "analysis/plot/spread.h"
#include "analysis/record/labels.h"
#include "analysis/store/read/events.h"
#include "analysis/store/read/metrics.h"
#include "sim/observe/metric_traits.h"

#define DRAWN_MAX 600u     /* steps of all curves in the picture; each has two corners */
#define LETTER_SHARE 0.022 /* of the axis, in a plot of the usual size */

extern const char distribution_gp[];

/* What a plot shows. */
struct subject {
    const struct metric_info *metric;
    bool of_times; /* the single times behind the metric, and not its value in each run */
    const char *words, *share; /* the labels of the axes */
    const char *noun;          /* of one value */
    const char *if_empty;      /* why there is nothing to draw */
    enum plot_style style;
};

/* Of a variant. A time that had not ended with its run is a lower bound, as in the tables. */
struct lengths {
    struct run_value *all;
    size_t count, open; /* `count` includes the open ones */
    struct ranks ranking;
    double z;
};

static struct estimate lengths_at(const struct lengths *l, double share)
{
    if (l->count == 0)
        return (struct estimate){.value = NAN};
    if (share >= 1)
        return (struct estimate){l->ranking.sorted[l->count - 1].value, .at_least = l->open > 0};
    return estimate_percentile(&l->ranking, share, l->z);
}

static bool read_samples(struct database *database, const struct plot_runs *runs,
                         const struct subject *subject, struct lengths *samples,
                         struct failure *failure)
{
    struct stored_period period = {0};
    struct stored_value value = {0};
    struct selection rows;
    /* Unlike the samples, the periods also have the outages of version 0.1.0. */
    const bool of_outages
        = subject->of_times && metric_has_family(subject->metric, FAMILY_DOWNTIME);
    if (of_outages)
        rows = select_periods(database, ALL_RUNS, PERIOD_OUTAGE, &period, failure);
    else if (!subject->of_times
             || !select_samples(database, subject->metric->name, &value, &rows, failure))
        rows = select_values(database, subject->metric->name, &value, failure);
    while (selection_next(&rows)) {
        struct run_value v = {period.length, .run = period.run, .open = period.open};
        if (!of_outages)
            v = (struct run_value){value.value, .run = value.run, .open = value.open};
        const struct plot_run *run = caveats_complete_run(runs, v.run);
        if (run == NULL || isnan(v.value))
            continue;
        samples[run->series].open += v.open;
        ARRAY_APPEND(NULL, samples[run->series].all, samples[run->series].count, v);
    }
    double z;
    if (!selection_close(&rows) || !table_z_read(database, &z, failure))
        return false;
    for (struct lengths *s = samples; s < samples + runs->series_count; s++) {
        s->z = z;
        if (s->count > 0)
            ranks_make(&s->ranking, s->all, NULL, s->count);
    }
    return true;
}

/* Walks along a curve: from the share 0 through all its steps, or about `most` of them. An open
 * time makes no step, so the curve stays level up to that time. */
struct walk {
    const struct lengths *s;
    bool of_tail; /* the steps are denser towards the largest value */
    size_t most, row, at, ended;
    double time, share; /* of the current point */
};

static bool walk_next(struct walk *w)
{
    const struct lengths *s = w->s;
    const size_t rows = s->count < w->most ? s->count : w->most;
    if (rows == 0 || w->row > rows)
        return false;
    size_t end = w->row == 0 || rows == s->count
                     ? w->row
                     : (size_t) ((uint64_t) (w->row - 1) * (s->count - 1) / (rows - 1)) + 1;
    if (w->of_tail && rows < s->count)
        end = s->count + 1
              - (size_t) round(pow((double) s->count + 1, 1 - (double) w->row / (double) rows));
    for (; w->at < end; w->at++)
        w->ended += !s->ranking.sorted[w->at].open;
    w->time = s->ranking.sorted[end > 0 ? end - 1 : 0].value;
    w->share = 100.0 * (double) w->ended / (double) s->count;
    w->row++;
    return true;
}

static void write_values(struct chart *chart, const struct plot_runs *runs,
                         const struct lengths *samples)
{
    chart_csv_block(chart, CSV_OF_RUN_VALUES);
    for (unsigned i = 0; i < runs->series_count; i++)
        for (size_t k = 0; k < samples[i].count; k++) {
            const struct run_value *v = &samples[i].ranking.sorted[k];
            chart_cell_text(chart, runs->labels[i]);
            CHART_ROW(chart, (double) v->run, v->value, v->open);
        }
}

struct sample_plot {
    struct chart *chart;
    const struct plot_runs *runs;
    const struct lengths *samples;
    const struct subject *subject;
    struct scale x;
    double least_share; /* in percent: the lower end of a tail's axis */
};

static struct phrase text_at(const struct sample_plot *d, const struct lengths *s, double share)
{
    const struct estimate q = lengths_at(s, share);
    return metric_value_text(d->x.axis.unit, q.value, q.at_least);
}

/* A higher percentile of too few runs is only their longest time. The median is always shown. */
static bool is_shown(const struct lengths *s, double share)
{
    return share == 0.5 || isfinite(lengths_at(s, share).high);
}

static const char *later_text(const struct sample_plot *d, const struct lengths *s, double share)
{
    return is_shown(s, share)
               ? chart_words(d->chart, ", p%.0f %s", 100 * share, text_at(d, s, share).text)
               : "";
}

/* "p50 183 ms, p90 250 ms, p99 ≥ 40 s; 3 did not end", or "none in 60 h" */
static const char *summary(const struct sample_plot *d, unsigned series, bool is_brief)
{
    const struct lengths *s = &d->samples[series];
    const struct caveats caveats = caveats_of_series(d->runs, series);
    const struct metric_info *metric = d->subject->metric;
    if (s->count == 0 && !caveats_rule_out(caveats, metric))
        return caveats_absence(d->chart, caveats, "no value");
    if (s->count == 0)
        return caveats_absence(
            d->chart, caveats,
            chart_words(d->chart, "none in %s", phrase_seconds(caveats.simulated).text));
    const char *open
        = s->open > 0 ? chart_words(d->chart, "; %zu\u00a0did\u00a0not\u00a0end", s->open) : "";
    if (is_brief)
        return chart_words(d->chart, "p50 %s%s", text_at(d, s, 0.5).text, open);
    return chart_words(d->chart, "p50 %s%s%s%s", text_at(d, s, 0.5).text, later_text(d, s, 0.9),
                       later_text(d, s, 0.99), open);
}

static void write_rows(const struct sample_plot *d)
{
    struct spread_row rows[SPREAD_ROWS_MAX];
    for (unsigned i = 0; i < spread_row_count(d->chart, d->runs); i++) {
        const struct lengths *s = &d->samples[i];
        rows[i] = (struct spread_row){s->ranking.sorted, s->count, lengths_at(s, 0.5).value,
                                      .text = summary(d, i, true)};
    }
    (void) spread_write(d->chart, d->runs, rows, &d->x, d->subject->style);
}

static double height_of(const struct sample_plot *d, double percent)
{
    return d->subject->style == STYLE_TAIL ? fmax(100 - percent, d->least_share) : percent;
}

/* Each name stands at another height, on the side of its curve that has more room. False: neither
 * side has enough. */
static bool write_name(const struct sample_plot *d, struct chart_panel *panel, unsigned series)
{
    const struct lengths *s = &d->samples[series];
    if (s->open == s->count)
        return s->count == 0;
    const double ended = (double) (s->count - s->open) / (double) s->count;
    const double y = ticks_value(&panel->y, 0.2 + 0.6 * (series + 0.5) / d->runs->series_count);
    const double share = ended * height_of(d, y) / 100;
    const double x = scale_value(&d->x, lengths_at(s, share).value);
    const double own = ticks_place(&panel->x, x);
    double left = own, right = 1 - own;
    for (unsigned i = 0; i < d->runs->series_count; i++) {
        const double gap
            = ticks_place(&panel->x, scale_value(&d->x, lengths_at(&d->samples[i], share).value))
              - own;
        left = gap < 0 ? fmin(left, -gap) : left;
        right = gap > 0 ? fmin(right, gap) : right;
    }
    const char *name = legend_text(d->chart, d->runs, series, NULL);
    const char *style = legend_style(d->chart, legend_look(d->runs, series));
    chart_add_tag(d->chart, panel,
                  (struct chart_tag){x, height_of(d, 100 * share), name,
                                     left > right ? TAG_LEFT : TAG_BESIDE, style});
    return fmax(left, right) > LETTER_SHARE * (double) strlen(name);
}

/* Marks the percentiles, and says at the end of a curve that the longest time is a lower bound.
 * Returns how many of the percentiles have a mark; these are the first ones. */
static unsigned write_marks(const struct sample_plot *d, struct chart_panel *panel, unsigned series)
{
    static const double marked[] = {0.5, 0.9, 0.99};
    unsigned count = 0;
    const struct lengths *s = &d->samples[series];
    const double ended = (double) (s->count - s->open) / (double) s->count;
    for (size_t k = 0; k < sizeof marked / sizeof *marked; k++) {
        const bool has_mark = marked[k] <= ended && is_shown(s, marked[k]);
        CHART_ROW(d->chart, series + 1, scale_value(&d->x, lengths_at(s, marked[k]).value),
                  has_mark ? height_of(d, 100 * marked[k]) : (double) NAN);
        count += has_mark;
    }
    if (s->open > 0)
        chart_add_tag(d->chart, panel,
                      (struct chart_tag){
                          scale_value(&d->x, lengths_at(s, 1).value), height_of(d, 100 * ended),
                          .text = chart_words(d->chart, "%s", text_at(d, s, 1).text)});
    return count;
}

static void write_all_marks(const struct sample_plot *d, struct chart_panel *panel)
{
    static const char *const names[] = {"p50", "p90", "p99"};
    unsigned most = 0;
    chart_block(d->chart, "marks");
    for (unsigned i = 0; i < d->runs->series_count; i++) {
        const unsigned count = d->samples[i].count > 0 ? write_marks(d, panel, i) : 0;
        most = count > most ? count : most;
    }
    chart_block_end(d->chart);
    if (most > 0)
        chart_note(d->chart, "Marks: %s.", join_list(&d->chart->arena, names, most, " and "));
}

/* Writes both corners of each step. With `steps`, gnuplot 5.4 begins the dashes anew at each. */
static void write_steps(const struct sample_plot *d, struct walk *w)
{
    double before = 0;
    while (walk_next(w)) {
        const double x = scale_value(&d->x, w->time);
        if (w->share != before)
            CHART_ROW(d->chart, x, height_of(d, before));
        CHART_ROW(d->chart, x, height_of(d, w->share));
        before = w->share;
    }
}

/* Also writes `series` and look[1…series] for the script. Series without a curve come last. */
static void write_legend(const struct sample_plot *d, bool are_named)
{
    struct chart *chart = d->chart;
    const struct plot_runs *runs = d->runs;
    legend_use_shades(chart, runs);
    chart->limits_legend = true;
    fprintf(chart->program, "series = %u\narray look[series]\n", runs->series_count);
    for (unsigned i = 0; i < runs->series_count; i++) {
        const char *style = legend_style(chart, legend_look(runs, i));
        fprintf(chart->program, "look[%u] = %u\n", i + 1, legend_look(runs, i) + 1);
        if (d->samples[i].count == 0)
            continue;
        chart_note(chart, "%s.", legend_text(chart, runs, i, summary(d, i, false)));
        if (!are_named)
            chart_entry(chart,
                        (struct chart_entry){legend_text(chart, runs, i, summary(d, i, true)),
                                             .line = style, .point = style});
    }
    for (unsigned i = 0; i < runs->series_count; i++)
        if (d->samples[i].count == 0)
            chart_remark(chart, legend_text(chart, runs, i, summary(d, i, false)));
}

static void write_curves(const struct sample_plot *d)
{
    struct chart *chart = d->chart;
    struct chart_panel *panel = chart_panel(chart);
    const bool is_tail = d->subject->style == STYLE_TAIL;
    chart->script = distribution_gp;
    panel->height = 19;
    panel->x = d->x.axis;
    panel->y = (struct chart_axis){d->subject->share, is_tail ? d->least_share : 0, 100,
                                   is_tail,           .unit = UNIT_RATIO,           .factor = 100};
    chart_block(chart, "curves");
    for (unsigned i = 0; i < d->runs->series_count; i++) {
        struct walk w = {&d->samples[i], is_tail, .most = DRAWN_MAX / d->runs->series_count};
        if (w.s->count > 0 && (is_tail || w.s->open == w.s->count))
            CHART_ROW(chart, panel->x.from, height_of(d, 0));
        write_steps(d, &w);
        if (d->samples[i].count == 0) /* gnuplot does not count an index without rows */
            CHART_ROW(chart, NAN, NAN);
        chart_series_end(chart);
    }
    chart_block_end(chart);
    write_all_marks(d, panel);
    const unsigned tags = panel->tag_count;
    bool have_room = true;
    for (unsigned i = 0; i < d->runs->series_count; i++)
        have_room &= write_name(d, panel, i);
    if (!have_room) /* a single name would seem to be that of all curves near it */
        panel->tag_count = tags;
    write_legend(d, have_room);
}

static bool write_chart(struct sample_plot *d, const struct plot_request *request,
                        struct failure *failure)
{
    const struct subject *subject = d->subject;
    struct extent extent = {.keeps_zero = true, .begins_at_data = subject->style >= STYLE_CDF};
    size_t least = SIZE_MAX, most = 0;
    for (const struct lengths *s = d->samples; s < d->samples + d->runs->series_count; s++) {
        for (size_t i = spread_first(s->ranking.sorted, s->count); i < s->count; i++)
            (s->ranking.sorted[i].open ? extent_add_bound
                                       : extent_add)(&extent, s->ranking.sorted[i].value, NAN, NAN);
        least = s->count > 0 && s->count < least ? s->count : least;
        most = s->count > most ? s->count : most;
    }
    if (most == 0)
        return chart_empty(d->chart, "%s", subject->if_empty);
    d->x = scale_make(d->chart, &extent, subject->metric->unit, subject->words,
                      wishes_log(request, OVERLAY_X, LOG_AUTOMATIC));
    /* The bins of a histogram divide the range that is shown. */
    if (request->x_range != NULL
        && !wishes_set_range(d->chart, &d->x.axis, 'x', request->x_range, failure))
        return false;
    if (request->has_style && request->style >= STYLE_CDF && d->runs->series_count > CHART_COLOURS)
        d->chart->warning
            = chart_words(d->chart, "more than %u curves become boxes; choose fewer with --variant",
                          CHART_COLOURS);
    d->chart->subject = chart_words(d->chart, "%s: distribution%s", subject->words,
                                    d->runs->several_algorithms ? " by algorithm" : "");
    d->x.axis.label = subject->words;
    d->x.axis.has_units = true;
    d->least_share = fmin(pow(10, floor(log10(50 / (double) most))), 1);
    if (subject->style < STYLE_CDF || d->runs->series_count > CHART_COLOURS)
        write_rows(d);
    else
        write_curves(d);
    chart_note(d->chart, "%s%s per variant.",
               least < most ? phrase_format("%zu to ", least).text : "",
               phrase_counted(most, subject->noun).text);
    return true;
}

/* The field's word for one of the times behind a metric; or NULL. */
static const char *noun_of_time(const struct metric_info *metric)
{
    if (metric_has_family(metric, FAMILY_DOWNTIME))
        return "outage";
    if (metric_has_family(metric, FAMILY_REELECTION_TIME))
        return "re-election";
    return metric_has_family(metric, FAMILY_ELECTION_TIME) ? "election" : NULL;
}

static bool find_subject(const struct plot_request *request, struct chart *chart,
                         struct subject *subject, struct failure *failure)
{
    const char *name = request->metric_count > 0 ? request->metrics[0] : "failover_time";
    const char *median = chart_words(chart, "%s.p50", name);
    uint32_t metric = metric_find(median, strlen(median));
    const bool of_times = metric != UINT32_MAX && metric_is_sampled(median)
                          && metric_find(name, strlen(name)) == UINT32_MAX;
    if (!of_times && !metric_named(name, strlen(name), &metric, failure))
        return false;
    const struct metric_info *info = &metric_infos[metric];
    struct phrase words = of_times ? label_of_family(info) : caption_metric(info);
    words.text[0] = (char) toupper((unsigned char) words.text[0]);
    char buffer[WORDING_TEXT_MAX];
    const bool is_statistic = !of_times && metric_is_sampled(info->name);
    *subject
        = (struct subject){info,
                           of_times,
                           .words = chart_words(chart, is_statistic ? "%s of each run" : "%s",
                                                wording_text(buffer, &chart->wording, words.text)),
                           .share = request->style == STYLE_TAIL ? "Share above this value (%)"
                                                                 : "Cumulative share (CDF, %)",
                           .noun = of_times ? "sample" : "run",
                           .if_empty = chart_words(chart, "no run has a value of %s", name),
                           .style = request->style};
    if (of_times && noun_of_time(info) != NULL) {
        subject->noun = noun_of_time(info);
        subject->words = chart_words(chart, "Length of the %s", subject->noun);
        subject->if_empty = chart_words(chart, "no %ss ended in these runs", subject->noun);
    }
    return true;
}

static bool build(struct database *database, struct plot_runs *runs,
                  const struct plot_request *request, struct chart *chart, struct failure *failure)
{
    struct subject subject;
    if (!find_subject(request, chart, &subject, failure))
        return false;
    runs_group(runs, NULL, 0);
    struct lengths *samples = arena_array(&chart->arena, runs->series_count, sizeof *samples);
    const bool good
        = read_samples(database, runs, &subject, samples, failure)
          && write_chart(&(struct sample_plot){chart, runs, samples, .subject = &subject}, request,
                         failure);
    if (good)
        write_values(chart, runs, samples);
    for (unsigned i = 0; i < runs->series_count; i++) {
        free(samples[i].all);
        ranks_free(&samples[i].ranking);
    }
    return good;
}

const struct plot_kind distribution_plot = {
    .name = "distribution",
    .about = "all values of a metric (--metric) as a box plot, histogram, CDF or tail (--style)",
    .metrics_max = 1,
    .takes_style = true,
    .needs_all_runs = true,
    .has_scales = true,
    .names_variants = true,
    .build = build,
};
