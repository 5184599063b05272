/* The plot `storm`: the elections of a run over time, as bars. Needless elections have their own
 * colour, and faults are shaded. Each variant has a panel with its first run. */
#include <math.h>
#include <stdlib.h>

#include "analysis/plot/legend.h"
#include "analysis/plot/plot.h"
#include "analysis/plot/shade.h"
#include "analysis/store/read/events.h"

#define PANELS_MAX 60u /* a picture with more panels would be higher than programs can show */
#define LARGE_MAX 4u   /* more runs get a row each in one panel of the chart */
#define BINS_MAX 100u

struct panel {
    const struct plot_run *run;
    unsigned bins[BINS_MAX + 1], needless[BINS_MAX + 1];
    unsigned elections, needless_count;
};

/* The shortest round length that gives at most BINS_MAX bars. */
static double bin_of(double duration)
{
    static const double lengths[]
        = {0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14400};
    unsigned last = sizeof lengths / sizeof *lengths - 1, i = 0;
    while (i < last && duration / lengths[i] > BINS_MAX)
        i++;
    return fmax(lengths[i], duration / BINS_MAX);
}

/* Chooses the first run of each series. Returns the number of panels. */
static unsigned choose_runs(const struct plot_runs *runs, const struct plot_request *request,
                            struct panel *panels)
{
    if (request->one_run) {
        panels[0].run = runs_find(runs, request->run);
        return 1;
    }
    unsigned count = 0;
    for (unsigned s = 0; s < runs->series_count && count < PANELS_MAX; s++)
        for (unsigned i = 0; i < runs->count; i++)
            if (runs->runs[i].series == s) {
                panels[count++].run = &runs->runs[i];
                break;
            }
    return count;
}

/* Counts won elections after the first one, at the time that they were decided. */
static bool count_elections(struct database *database, struct panel *panel, double bin,
                            struct failure *failure)
{
    struct won_election election;
    struct selection elections = select_won_elections(database, panel->run->id, &election, failure);
    while (selection_next(&elections)) {
        double at = election.decided / bin;
        unsigned i = at < BINS_MAX ? (unsigned) at : BINS_MAX;
        panel->bins[i]++;
        panel->needless[i] += election.needless;
        panel->elections++;
        panel->needless_count += election.needless;
    }
    return selection_close(&elections);
}

struct storm {
    struct database *database;
    const struct plot_runs *runs;
    const struct panel *panels;
    unsigned count;
    double bin, duration; /* in s */
    struct time_scale scale;
    double most; /* elections in one bar */
};

/* Writes the data of the panels from `first` to before `end`. */
static bool write_data(const struct storm *s, unsigned first, unsigned end, struct chart *chart,
                       struct failure *failure)
{
    chart_block(chart, "bins", "panel,time,elections,needless,run,label");
    for (const struct panel *p = s->panels + first; p < s->panels + end; p++) {
        for (unsigned i = 0; i * s->bin < p->run->duration && i <= BINS_MAX; i++) {
            chart_cell(chart, (double) (p - s->panels + 1));
            chart_cell_drawn(chart, (i + 0.5) * s->bin / s->scale.seconds, (i + 0.5) * s->bin);
            chart_cell(chart, p->bins[i]);
            chart_cell(chart, p->needless[i]);
            chart_cell(chart, (double) p->run->id);
            chart_cell_text(chart, s->runs->labels[p->run->series]);
            chart_row_end(chart);
        }
        chart_series_end(chart);
    }
    chart_block_end(chart);
    chart_number(chart, "rows", end - first);
    chart_number(chart, "bin", s->bin / s->scale.seconds);
    chart_number(chart, "most", s->most);
    chart_block(chart, "faults", NULL);
    for (const struct panel *p = s->panels + first; p < s->panels + end; p++) {
        if (!shade_write(s->database, p->run->id, p->run->duration, s->scale, chart, failure))
            return false;
        chart_series_end(chart);
    }
    chart_block_end(chart);
    return true;
}

static struct phrase bin_text(double bin)
{
    const double unit = bin >= 3600 ? 3600 : bin >= 60 ? 60 : 1;
    return phrase_format("%.3g\u00a0%s", bin / unit, unit > 60 ? "h" : unit > 1 ? "min" : "s");
}

static bool write_large(const struct storm *s, struct chart *chart, struct failure *failure)
{
    for (unsigned i = 0; i < s->count; i++) {
        const struct panel *p = &s->panels[i];
        const char *variant = legend_text(chart, s->runs, p->run->series, NULL);
        struct chart_panel *drawn = chart_panel(chart);
        if (p->elections == 0)
            drawn->heading = chart_words(chart, "%s: none in %s", variant,
                                         phrase_seconds(p->run->duration).text);
        else
            drawn->heading
                = chart_words(chart, "%s: %s, %u of them needless", variant,
                              phrase_counted(p->elections, "election").text, p->needless_count);
        drawn->x = time_axis(chart, s->duration, s->scale);
        drawn->x.label = i + 1 == s->count ? drawn->x.label : NULL;
        drawn->y = (struct chart_axis){chart_words(chart, "Elections in %s", bin_text(s->bin).text),
                                       .to = 1.1 * s->most, .kind = MARKS_WHOLE};
        drawn->height = s->count == 1 ? 11 : 5.5;
        drawn->least_height = 3.5;
        if (!write_data(s, i, i + 1, chart, failure))
            return false;
    }
    return true;
}

static bool write_rows(const struct storm *s, struct chart *chart, struct failure *failure)
{
    struct chart_panel *drawn = chart_panel(chart);
    drawn->x = time_axis(chart, s->duration, s->scale);
    drawn->y = chart_names(s->count, true);
    for (unsigned i = 0; i < s->count; i++)
        chart_mark(chart, &drawn->y, i + 1,
                   legend_row_name(chart, s->runs, s->panels[i].run->series));
    chart_note(chart, "A full bar is %s in %s.",
               phrase_counted((uint64_t) s->most, "election").text, bin_text(s->bin).text);
    return write_data(s, 0, s->count, chart, failure);
}

static bool write_chart(struct storm *s, struct chart *chart, struct failure *failure)
{
    const struct plot_run *first = s->panels[0].run;
    s->most = 1;
    for (unsigned p = 0; p < s->count; p++)
        for (unsigned i = 0; i <= BINS_MAX; i++)
            s->most = fmax(s->most, s->panels[p].bins[i]);
    chart->title = chart_words(chart, "%s", s->count > 1 ? runs_title(s->runs) : first->scenario);
    if (first->seed != NO_NUMBER)
        chart_note(chart, "Seed %lld, without the first election.", (long long) first->seed);
    if (s->count < s->runs->series_count && s->count > 1)
        chart_note(chart, "The first %u of %u variants.", s->count, s->runs->series_count);
    chart_entry(chart, (struct chart_entry){"failover, takeover or handover", .box = BOX("sky")});
    chart_entry(chart, (struct chart_entry){chart_words(chart, "needless: the leader was healthy"),
                                            .box = BOX("dark_red")});
    chart_entry(chart, (struct chart_entry){"active fault", .box = BOX("shade")});
    return s->count <= LARGE_MAX ? write_large(s, chart, failure) : write_rows(s, chart, failure);
}

static bool build(struct database *database, struct plot_runs *runs,
                  const struct plot_request *request, struct chart *chart, struct failure *failure)
{
    struct panel *panels = calloc(PANELS_MAX, sizeof *panels);
    if (panels == NULL || !runs_group(runs, NULL, 0)) {
        free(panels);
        return failure_set(failure, "out of memory");
    }
    unsigned count = choose_runs(runs, request, panels);
    double duration = 0;
    for (unsigned p = 0; p < count; p++)
        duration = fmax(duration, panels[p].run->duration);
    double bin = bin_of(duration);
    bool good = true;
    for (unsigned p = 0; good && p < count; p++)
        good = count_elections(database, &panels[p], bin, failure);
    struct storm storm = {database, runs, panels, count, bin, duration, time_scale(duration), 0};
    good = good && write_chart(&storm, chart, failure);
    free(panels);
    return good;
}

extern const char storm_gp[];

const struct plot_kind storm_plot = {
    .name = "storm",
    .about = "elections over the time of a run, with needless elections and faults",
    .script = storm_gp,
    .names_variants = true,
    .build = build,
};
