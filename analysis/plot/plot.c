#include "analysis/plot/plot.h"

#include <string.h>
#include <strings.h>

#include "analysis/base/array.h"
#include "analysis/base/file_names.h"
#include "analysis/base/text.h"
#include "analysis/plot/answer.h"
#include "analysis/plot/board/board.h"
#include "analysis/plot/caveats.h"
#include "analysis/plot/colours.h"
#include "analysis/plot/fairness.h"
#include "analysis/plot/frame.h"
#include "analysis/plot/gnuplot.h"
#include "analysis/plot/legend.h"
#include "analysis/plot/presets.h"
#include "analysis/plot/setup.h"
#include "analysis/plot/strips.h"
#include "analysis/store/read/kept_values.h"
#include "analysis/store/stored_wording.h"
#include "analysis/store/sweep_plan.h"
#include "scenarios/language/text/ascii.h"

/* Made at build time from the files of this folder. */
extern const char style_gp[];

#define PLOTS(X)                                                                                   \
    X(overview)                                                                                    \
    X(distribution)                                                                                \
    X(heatmap)                                                                                     \
    X(lanes)                                                                                       \
    X(terms)                                                                                       \
    X(storm)                                                                                       \
    X(leadership)                                                                                  \
    X(trade_off)

#define DECLARE(name) extern const struct plot_kind name##_plot;
PLOTS(DECLARE)
#define ENTRY(name) &name##_plot,
const struct plot_kind *const plot_kinds[]
    = {PLOTS(ENTRY) plot_presets + PRESET_DOWNTIME, plot_presets + PRESET_ELECTION_TIME,
       plot_presets + PRESET_SENSITIVITY, plot_presets + PRESET_MESSAGES, NULL};

const struct plot_kind *plot_find(const char *name)
{
    for (const struct plot_kind *const *k = plot_kinds; *k != NULL; k++)
        if (strcmp((*k)->name, name) == 0)
            return *k;
    return NULL;
}

static void take_texts(struct chart *chart, const struct plot_request *request)
{
    if (request->title != NULL)
        chart_replace_title(chart, request->title);
    if (request->title != NULL && *request->title == '\0')
        chart_omit_setup(chart);
    for (unsigned i = 0; i < chart->panel_count; i++) {
        struct chart_panel *p = &chart->panels[i];
        if (request->x_label != NULL && p->x.label != NULL)
            p->x.label = request->x_label;
        if (request->y_label_count > 0)
            p->y.label = request->y_labels[i % request->y_label_count];
    }
}

static void note_clipped_bars(struct chart *chart)
{
    for (unsigned i = 0; i < chart->panel_count; i++)
        if (panel_clips_bars(&chart->panels[i]))
            chart_note(chart, "Arrows: the interval continues beyond the axis.");
}

/* Plots over time show such a run up to its end instead. */
static void note_untested(const struct plot_kind *kind, struct chart *chart,
                          const struct plot_runs *runs)
{
    const uint64_t early = runs->untested.ended_early;
    const bool is_shown = chart->panels->board != NULL && chart->panels->board->shows_untested;
    if (untested_skips(&runs->untested) && !kind->over_time && !is_shown)
        chart_caution(chart, caveats_reasons(chart, &runs->untested));
    if (early == 0 || kind->over_time)
        return;
    if (early == runs->count)
        chart->empty = "no complete run has a value";
    else
        chart_caution(chart, chart_words(chart, "No values from %s that ended early",
                                         phrase_counted(early, "run").text));
}

static void explain_emptiness(struct chart *chart, const struct plot_runs *runs)
{
    const char *why = caveats_reasons(chart, &runs->untested);
    if (*why != '\0')
        chart->empty = arena_format(&chart->arena, "%s. %s", chart->empty, why);
}

static bool note_missing_runs(struct database *database, struct chart *chart,
                              struct failure *failure)
{
    if (!missing_runs_read(database, &chart->arena, &chart->missing, failure))
        return false;
    if (chart->missing != NULL)
        chart_caution(chart, SWEEP_INCOMPLETE);
    return true;
}

/* For --run. A plot over time chooses its run itself, and names it among the others. */
static bool keep_only(struct database *database, const struct plot_run *run, struct plot_runs *runs,
                      struct chart *chart, struct failure *failure)
{
    chart_note(chart, "Only run %lld.", (long long) run->id);
    runs->runs[0] = *run;
    runs->count = 1;
    runs->untested = (struct untested){0};
    return database_is_observed(database) || runs_find_untested(database, runs, failure);
}

static bool begin_chart(struct database *database, const struct plot_request *request,
                        struct chart *chart, struct failure *failure)
{
    chart_begin(chart);
    for (unsigned i = 0; i < request->label_count; i++)
        ARRAY_APPEND(&chart->arena, chart->own_labels, chart->own_label_count,
                     (struct chart_label){.given = request->labels[i]});
    chart->interval = request->interval;
    chart->axes_may_change
        = request->x_range != NULL || request->y_range_count > 0 || request->overlay != NULL;
    return stored_wording_read(database, 0, &chart->wording, failure)
           && (request->one_run || note_missing_runs(database, chart, failure));
}

static bool build_kind(const struct plot_kind *kind, struct database *database,
                       struct plot_runs *runs, const struct plot_request *request,
                       struct chart *chart, struct failure *failure)
{
    const bool compares = !kind->over_time && !database_is_observed(database);
    if (compares && !answer_tell(database, runs, request, chart, failure))
        return false;
    return kind->build != NULL ? kind->build(database, runs, request, chart, failure)
                               : preset_build(kind, database, runs, request, chart, failure);
}

/* A scenario without a title has the name of its file, which says nothing. */
static void name_scenario(const struct plot_kind *kind, struct chart *chart,
                          const struct plot_runs *runs)
{
    const char *name = chart_words(chart, "%s", runs_title(runs, &chart->arena));
    if (chart->title != NULL && !kind->over_time) { /* it is the answer */
        chart->scenario = file_name_is_yaml(name) ? NULL : name;
        return;
    }
    if (chart->title == NULL)
        chart->title = name;
    if (file_name_is_yaml(chart->title))
        chart->title = chart->subject;
}

static bool build_chart(const struct plot_kind *kind, struct database *database,
                        const struct plot_request *request, struct plot_runs *runs,
                        struct chart *chart, struct failure *failure)
{
    const bool is_observed = database_is_observed(database);
    const bool fits_logs = kind == &leadership_plot || kind == &storm_plot
                           || kind == &plot_presets[PRESET_ELECTION_TIME];
    bool good;
    chart->left_out = request->one_run ? 0 : runs->groups->twice;
    const struct plot_run *first = request->one_run ? runs_find(runs, request->run) : runs->runs;
    if (runs->count == 0)
        good = chart_empty(chart, "the database has no runs");
    else if (first == NULL)
        good = failure_set_user(failure,
                                "the database has no run %lld; it has %u runs, from %lld to %lld",
                                (long long) request->run, runs->count, (long long) runs->runs[0].id,
                                (long long) runs->runs[runs->count - 1].id);
    else if (is_observed && !fits_logs)
        good
            = failure_set_user(failure,
                               "logs lack the metrics that the plot `%s` needs; for observed runs, "
                               "give --kind leadership, storm or election-time",
                               kind->name);
    else if (is_observed && kind->over_time && !(first->duration > 0))
        good = chart_empty(chart, "the logs cover only one instant");
    else if (request->one_run && !kind->over_time)
        good = keep_only(database, first, runs, chart, failure)
               && build_kind(kind, database, runs, request, chart, failure);
    else
        good = build_kind(kind, database, runs, request, chart, failure);
    if (good)
        note_untested(kind, chart, runs);
    if (good && chart->empty == NULL && !request->one_run && !kind->over_time)
        fairness_note(chart, runs);
    if (good && chart->empty != NULL && !request->one_run)
        explain_emptiness(chart, runs);
    if (runs->count > 0)
        name_scenario(kind, chart, runs);
    if (chart->objection != NULL)
        chart_caution(chart, chart->objection);
    if (chart->hidden_rates != NULL)
        chart_caution(chart, chart->hidden_rates);
    if (chart->omission != NULL)
        chart_caution(chart, chart->omission);
    const struct board *board = chart->panels->board;
    const bool counts_runs = !request->one_run && (board == NULL || !board->divides_variants);
    if (good && chart->empty == NULL && !is_observed && !kind->over_time)
        good = setup_describe(database, runs, counts_runs, NULL, chart, failure);
    take_texts(chart, request);
    const bool has_own_axes = kind->over_time || chart->panels->board != NULL;
    if (good && chart->empty == NULL)
        good = names_check_labels(chart, runs, failure)
               && (has_own_axes || wishes_apply(chart, request, failure));
    note_clipped_bars(chart);
    return good;
}

/* What a plot reads itself if its request has no source. */
struct own_source {
    struct run_groups groups, all_groups;
    struct plot_source source;
    struct plot_runs all_runs;
};

static bool read_source(struct database *database, const struct plot_request *request,
                        struct own_source *own, struct failure *failure)
{
    if (!groups_read(database, request->variants, &own->groups, failure))
        return false;
    if (!request->one_run && !kept_values_read(database, failure))
        return false;
    if (!plot_source_read(database, &own->groups, request->one_run, &own->source, failure))
        return false;
    if (request->variants == NULL)
        return true;
    own->source.whole = &own->all_runs; /* the chosen variants keep their colours */
    return groups_read(database, NULL, &own->all_groups, failure)
           && runs_load(database, &own->all_groups, false, &own->all_runs, failure);
}

/* Each plot divides the runs into its own series, so it needs copies. */
static void copy_runs(const struct plot_source *source, const struct plot_request *request,
                      struct plot_runs *runs, struct plot_runs *whole)
{
    const char *const *some = request->source != NULL ? request->variants : NULL;
    const struct plot_runs *all = some != NULL ? &source->runs : source->whole;
    runs_copy(&source->runs, some, runs);
    if (all != NULL)
        runs_copy(all, NULL, whole);
    runs->whole = all != NULL ? whole : NULL;
    if (request->variants != NULL)
        runs_order(runs, request->variants);
}

bool plot_build(const struct plot_kind *kind, struct database *database,
                const struct plot_request *request, struct chart *chart, struct failure *failure)
{
    struct own_source own = {0};
    struct plot_runs runs = {0}, whole = {0};
    sim_assert(request->source == NULL || request->variants == NULL || kind->over_time);
    const struct plot_source *source = request->source != NULL ? request->source : &own.source;
    bool good = begin_chart(database, request, chart, failure)
                && (request->source != NULL || read_source(database, request, &own, failure));
    if (good) {
        copy_runs(source, request, &runs, &whole);
        good = setup_name_faults(database, &runs, failure)
               && build_chart(kind, database, request, &runs, chart, failure);
    }
    runs_free(&runs);
    runs_free(&whole);
    runs_free(&own.all_runs);
    plot_source_free(&own.source);
    groups_free(&own.groups);
    groups_free(&own.all_groups);
    chart_finish(chart);
    return good;
}

/* ---- Formats --------------------------------------------------------------------------------- */

static const struct plot_format formats[] = {
    {.name = "svg", .medium = MEDIUM_SVG, .output = OUTPUT_PICTURE},
    {.name = "png", .medium = MEDIUM_PNG, .output = OUTPUT_PICTURE},
    {.name = "pdf", .medium = MEDIUM_PDF, .output = OUTPUT_PICTURE},
    {.name = "terminal", .medium = MEDIUM_TERMINAL, .output = OUTPUT_PICTURE},
    {.name = "gp", .medium = MEDIUM_SVG, .output = OUTPUT_GNUPLOT},
};

const struct plot_format *plot_format_find(const char *name)
{
    const char *dot = strrchr(name, '.'), *wanted = dot == NULL ? name : dot + 1;
    for (unsigned i = 0; i < sizeof formats / sizeof *formats; i++)
        if (strcasecmp(formats[i].name, wanted) == 0)
            return &formats[i];
    return NULL;
}

void plot_write_program(const struct plot_kind *kind, const struct chart *chart,
                        const struct plot_format *format, FILE *out)
{
    struct canvas canvas = canvas_make(chart, format->medium, format->size);
    struct frame *frame = &canvas.frame;
    const bool is_multiplot = chart->panel_count > 1 || chart->panels->board != NULL;
    frame->sheet.out = out;
    fprintf(out, "# A `%s` plot by Conclave. To draw it: gnuplot THIS_FILE > plot.svg\n\n",
            kind->name);
    canvas_write(&canvas, out);
    colours_write_gnuplot(out);
    fprintf(out, "\n%s\n%s", style_gp, is_multiplot ? "set multiplot\n" : "");
    fputs(chart->axes_may_change ? "set clip two\n" : "", out);
    frame_write(frame);
    for (unsigned i = 0; i < chart->panel_count; i++) {
        const size_t begin = i == 0 ? 0 : chart->panels[i].begin;
        const size_t end
            = i + 1 < chart->panel_count ? chart->panels[i + 1].begin : chart->program_size;
        fputs(i == 0 ? "\n" : "\nunset label; unset arrow; unset object\n", out);
        panel_write(&frame->sheet, &chart->panels[i], &frame->boxes[i]);
        if (chart->strips != NULL)
            strips_write(chart, frame->boxes, out);
        fwrite(chart->program_text + begin, 1, end - begin, out);
        fprintf(out, "\n%s", chart->script != NULL ? chart->script : kind->script);
    }
    fputs(is_multiplot ? "unset multiplot\n" : "", out);
}

static char *without_fillers(char *line)
{
    const size_t size = strlen(SHEET_FILLER);
    for (char *at = line; (at = strstr(at, SHEET_FILLER)) != NULL;)
        memmove(at, at + size, strlen(at + size) + 1);
    return line;
}

/* A terminal can draw symbols wider than we expect, which would push blanks into the next line. */
static bool draw_in_terminal(const char *program, size_t size, FILE *out, struct failure *failure)
{
    struct arena arena = {0};
    struct builder b;
    const bool good
        = gnuplot_draw(program, size, MEDIUM_TERMINAL, builder_open(&b, &arena), failure);
    for (const char *rest = builder_close(&b); good && *rest != '\0'; rest = line_after(rest)) {
        rest += *rest == '\f';
        const char *line = without_fillers(arena_text(&arena, rest, strcspn(rest, "\n")));
        int length = (int) strlen(line);
        const bool is_ascii_only = text_width(line) == length;
        while (!is_ascii_only && length > 0 && line[length - 1] == ' ')
            length--;
        fprintf(out, "%.*s\n", length, line);
    }
    arena_free(&arena);
    return good;
}

bool plot_draw(const struct plot_kind *kind, const struct chart *chart,
               const struct plot_format *format, FILE *out, struct failure *failure)
{
    if (chart->strips != NULL && format->medium == MEDIUM_TERMINAL) {
        strips_print(chart, out);
        return true;
    }
    struct arena arena = {0};
    struct builder b;
    plot_write_program(kind, chart, format, builder_open(&b, &arena));
    const char *program = builder_close(&b);
    bool good = true;
    if (format->output == OUTPUT_GNUPLOT)
        fwrite(program, 1, b.size, out); /* closing the file reports an error */
    else if (format->medium == MEDIUM_TERMINAL)
        good = draw_in_terminal(program, b.size, out, failure);
    else
        good = gnuplot_draw(program, b.size, format->medium, out, failure);
    arena_free(&arena);
    return good;
}
