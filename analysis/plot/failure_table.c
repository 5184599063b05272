#include "analysis/plot/failure_table.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/compare/layout/overview.h"
#include "analysis/plot/legend.h"
#include "analysis/plot/series.h"
#include "analysis/plot/tiles.h"
#include "analysis/record/labels.h"
#include "scenarios/language/text/ascii.h"

#define ROWS_MAX 60u
#define PAGE_ROWS 18u /* further blocks of rows would not fit on a page */
#define COLUMNS_MAX 12u
#define NARROW_COLUMNS 3u /* so many fit one column of a paper, or a phone */

_Static_assert(FINDINGS_MAX < TILE_TEXTS_MAX, "a tile has room for the findings and the value");

extern const char tiles_gp[];

static const struct {
    enum colour_meaning colour;
    const char *meaning; /* NULL: the tile keeps its usual colour */
} severities[SEVERITY_COUNT] = {
    [SEVERITY_UNSAFE] = {COLOUR_VIOLATION, "unsafe: a violated invariant, or lost writes"},
    [SEVERITY_SPLIT_BRAIN]
    = {COLOUR_SPLIT_BRAIN, "unsafe: two leaders, or a replaced one, can commit"},
    [SEVERITY_STAYS_DOWN] = {COLOUR_OUTAGE, "the cluster does not recover within the run"},
    [SEVERITY_STORM] = {COLOUR_STORM, "election storm: many disruptive rounds"},
    [SEVERITY_MISSED_GOAL] = {COLOUR_EXPIRED, "an objective or an expectation fails"},
    [SEVERITY_DOUBT] = {COLOUR_FAULT, NULL},
};

static void add_text(struct tile *tile, const char *text, bool is_bold)
{
    sim_assert(tile->count < TILE_TEXTS_MAX);
    tile->texts[tile->count++] = (struct tile_text){text, is_bold};
}

/* A number stays on one line with its unit, and so does "in 3 runs". */
static const char *unbroken(struct chart *chart, const char *text)
{
    struct builder b;
    FILE *out = builder_open(&b, &chart->arena);
    for (const char *at = text; *at != '\0'; at++) {
        const bool follows_number = at > text && is_digit(at[-1]) && !starts_with(at, " in ");
        const bool follows_in = at - text >= 3 && starts_with(at - 3, " in ");
        if (*at == ' ' && (follows_number || follows_in))
            fputs("\u00a0", out);
        else
            fputc(*at, out);
    }
    return builder_close(&b);
}

/* The problems come first. Beside their times, the value needs its name. */
static struct tile tile_of(struct chart *chart, const struct overview *o, uint32_t group,
                           bool occurs[SEVERITY_COUNT])
{
    const struct cell_findings f = overview_findings(o, group);
    const enum severity worst = f.count > 0 ? f.all[0].severity : SEVERITY_DOUBT;
    const char *value = unbroken(chart, overview_named_value(o, group));
    struct tile tile = {.colour = &colours[severities[worst].colour]};
    unsigned i = 0;
    for (; i < f.count && f.all[i].severity != SEVERITY_DOUBT; i++)
        add_text(&tile, unbroken(chart, f.all[i].words), true);
    add_text(&tile, i > 0 ? arena_format(&chart->arena, "%s: %s", o->grid_label, value) : value,
             false);
    for (; i < f.count; i++)
        add_text(&tile, unbroken(chart, f.all[i].words), false);
    occurs[worst] = true;
    return tile;
}

/* "7 nodes; timeout 5 s; 20 simulated runs per cell", as far as that holds for all cells. */
static const char *setting_words(struct chart *chart, const struct overview *o,
                                 const struct contenders *c)
{
    uint64_t least = UINT64_MAX, most = 0;
    bool same_size = true, same_timeout = o->verdict->facts[0].timeout > 0;
    for (uint32_t i = 0; i < o->groups->count; i++) {
        const uint64_t runs = o->groups->groups[i].runs;
        least = runs < least ? runs : least;
        most = runs > most ? runs : most;
        same_size &= c->all[i].traits.nodes == c->all[0].traits.nodes;
        same_timeout &= o->verdict->facts[i].timeout == o->verdict->facts[0].timeout;
    }
    struct builder b;
    FILE *out = builder_open(&b, &chart->arena);
    if (same_size)
        fprintf(out, "%s; ", phrase_counted(c->all[0].traits.nodes, "node").text);
    if (same_timeout)
        fprintf(out, "timeout %s; ", overview_timeout(o, 0).text);
    if (least < most)
        fprintf(out, "%" PRIu64 " to ", least);
    fprintf(out, "%s per cell", phrase_counted(most, "simulated run").text);
    return builder_close(&b);
}

static void explain(struct chart *chart, const struct overview *o,
                    const bool occurs[SEVERITY_COUNT])
{
    const char *remarks[REMARK_COUNT];
    for (unsigned i = 0; i < SEVERITY_COUNT; i++) {
        if (!occurs[i] || severities[i].meaning == NULL)
            continue;
        char words[WORDING_TEXT_MAX];
        const char *text
            = chart_words(chart, "%s", wording_text(words, &chart->wording, severities[i].meaning));
        const char *box = chart_words(chart, "fillcolor rgb '%s' fillstyle solid 1 noborder",
                                      colours[severities[i].colour].fill);
        chart_entry(chart, (struct chart_entry){text, .box = box});
    }
    if (strcmp(o->grid_label, LABEL_DOWNTIME) == 0)
        chart_caution(chart, chart_words(chart, "Downtime: the time without a usable leader"));
    const char *star = overview_star_legend(o);
    if (*star != '\0')
        chart_caution(chart, star);
    /* Entries of a legend have no full stop. */
    for (unsigned i = 0, count = overview_grid_remarks(o, remarks); i < count; i++)
        chart_caution(chart, chart_words(chart, "%.*s", (int) strlen(remarks[i]) - 1, remarks[i]));
}

static void write_tiles(struct chart *chart, const struct overview *o, const struct contenders *all)
{
    const struct curves *c = &o->verdict->grid;
    struct tiles *t = arena_array(&chart->arena, 1, sizeof *t);
    struct tile *tile
        = arena_array(&chart->arena, ((size_t) c->value_count + 1) * (c->count + 1), sizeof *tile);
    bool occurs[SEVERITY_COUNT] = {false};
    *t = (struct tiles){.all = tile++, .rows = c->value_count + 1, .columns = c->count + 1};
    add_text(&t->heading, o->grid.heading, true);
    add_text(&t->heading, setting_words(chart, o, all), false);
    for (unsigned k = 0; k < c->count; k++, tile++) {
        add_text(tile, names_own_or_given(chart, c->names[k]), true);
        if (o->has_timeouts)
            add_text(tile,
                     unbroken(chart, chart_words(chart, "timeout %s", overview_timeout(o, k).text)),
                     false);
    }
    for (unsigned at = 0; at < c->value_count; at++) {
        add_text(tile++, names_own_or_given(chart, c->values[at]), false);
        for (unsigned k = 0; k < c->count; k++)
            *tile++ = tile_of(chart, o, curves_group(c, k, at), occurs);
    }
    explain(chart, o, occurs);
    struct chart_panel *panel = chart_panel(chart);
    panel->tiles = t;
    panel->height = 0;
    chart->script = tiles_gp;
    chart->wide = c->count > NARROW_COLUMNS;
}

bool failure_table_suits(const struct plot_request *r)
{
    const bool has_labels = r->x_label != NULL || r->y_label_count > 0;
    const bool has_ranges = r->x_range != NULL || r->y_range_count > 0;
    const bool has_scales = r->x_log != LOG_AUTOMATIC || r->overlay != NULL;
    const bool needs_axes = r->y != NULL || has_labels || has_ranges || has_scales;
    return r->metric_count <= 1 && !needs_axes;
}

bool failure_table_draw(struct database *database, const struct plot_runs *runs,
                        const struct factors *factors, const struct plot_request *request,
                        struct chart *chart, struct failure *failure)
{
    if (!failure_table_suits(request))
        return true;
    struct arena *arena = &chart->arena;
    const struct curves grid = curves_of(factors, runs->groups, arena);
    if (!curves_are_named(&grid) || grid.count > COLUMNS_MAX
        || factors_levels(factors, FACTOR_X) > ROWS_MAX)
        return true;
    const struct text_list metrics = {request->metrics, request->metric_count};
    const struct verdict_question question
        = {.metric = metrics.count > 0 ? metrics.texts[0] : NULL,
           .view = {request->series, request->x, .interval = request->interval}};
    struct verdict verdict;
    struct overview o;
    if (!verdict_judge(database, runs->groups, runs->contenders, &question, arena, &verdict,
                       failure)
        || !overview_read(database, runs->groups, &verdict, metrics, NULL, arena, &o, failure))
        return false;
    if (!overview_has_named_grid(&o))
        return true;
    bool can_shrink = true;
    while (can_shrink && verdict.grid.value_count > PAGE_ROWS)
        can_shrink = verdict_fix_factor(&verdict, runs->groups, arena);
    series_tell_fixed(chart, &verdict.factors, runs->contenders);
    write_tiles(chart, &o, runs->contenders);
    struct builder b;
    overview_write_short(builder_open(&b, arena), &o, false);
    chart->as_text = builder_close(&b);
    return true;
}
