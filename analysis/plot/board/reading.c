#include "analysis/plot/board/reading.h"

#include <ctype.h>
#include <limits.h>
#include <math.h>
#include <string.h>

#include "analysis/compare/answer/answer.h"
#include "analysis/plot/board/layout.h"
#include "analysis/plot/legend.h"
#include "analysis/rate/words.h"
#include "analysis/variants/short_names.h"
#include "scenarios/language/text/ascii.h"
#include "sim/observe/metric_traits.h"

#define LABELLED_MAX 12u /* more values of x get round numbers instead */
#define NEUTRAL_LOOK 3u  /* the first one that none of the three usual algorithms has */
#define CURVE_SPAN 10.0  /* a linear axis would flatten the lower curves of a wider range */
#define SHADES_MAX 6u    /* more shades of one colour cannot be told apart */

/* ---- Series and facets ----------------------------------------------------------------------- */

static const struct scores **find_scores(const struct plot_runs *runs, struct arena *arena)
{
    const struct contenders *groups = runs->contenders;
    const struct scores **all
        = (const struct scores **) arena_array(arena, runs->count, sizeof *all);
    for (const struct contender *c = groups->all; c < groups->all + groups->count; c++)
        for (const struct scores *own = c->runs; own < c->runs + c->run_count; own++) {
            const struct plot_run *run = runs_find(runs, own->run);
            if (run != NULL)
                all[run - runs->runs] = own;
        }
    return all;
}

static void place_runs(struct board_reading *r)
{
    const struct board_plan *plan = r->plan;
    const struct plot_runs *runs = plan->runs;
    const struct points grid
        = {runs, plan->x.count > 0 ? &plan->x : NULL, .facets = &plan->factors};
    struct arena *arena = &r->chart->arena;
    uint32_t *places = arena_array(arena, runs->count, sizeof *places);
    struct caveats *caveats = arena_array(arena, board_cell_count(r->board), sizeof *caveats);
    struct caveats without = {0};
    for (unsigned i = 0; i < runs->count; i++) {
        places[i] = points_place(&grid, &runs->runs[i]);
        if (places[i] != GROUP_NONE)
            caveats_add(&caveats[places[i]], &runs->runs[i]);
        if (grid.x != NULL && axis_find(grid.x, &runs->runs[i]) == grid.x->count)
            caveats_add(&without, &runs->runs[i]);
    }
    const char *hazard = caveats_hazard(r->chart, without) != NULL ? "; some were unsafe" : "";
    if (without.runs > 0)
        chart_caution(r->chart,
                      chart_words(r->chart, "Left out: %s whose variant does not set “%s”%s",
                                  phrase_counted(without.runs, "run").text,
                                  caption_key(arena, plan->x.key),
                                  without.split_brain ? "; split brain occurred there" : hazard));
    r->board->omits_runs = without.runs > 0 || r->chart->omission != NULL;
    for (const struct caveats *c = caveats; c < caveats + board_cell_count(r->board); c++)
        r->board->divides_variants
            |= c->runs > 0 && c->runs < runs->groups->groups[c->run->group].runs;
    r->places = places;
    r->scores = find_scores(runs, arena);
    r->caveats = caveats;
}

static const char *colour_of_series(const struct board_reading *r, unsigned series)
{
    const struct plot_runs *runs = r->plan->runs;
    const unsigned look = legend_look_of_run(runs, runs->firsts[series]);
    unsigned shades = 0;
    for (unsigned i = 0; i < runs->series_count; i++)
        shades += legend_look_of_run(runs, runs->firsts[i]) == look;
    if (!r->board->has_curves || shades == 1) /* its name tells a row from the others */
        return colour_of_look(look);
    const struct factor *design = factors_find(&r->plan->factors, "algorithm");
    if (design != NULL && design->role != FACTOR_SERIES) /* each curve has several algorithms */
        return colour_of_look(NEUTRAL_LOOK + series);
    /* Shades are harder to tell apart. They serve for ordered values, and if other algorithms need
     * the colours. */
    const struct factor *own = factors_first(&r->plan->factors, FACTOR_SERIES);
    const bool is_ordered
        = shades > 2 && own != NULL && own->kind < VALUES_RANGES && own->count == shades;
    if ((shades == runs->series_count && !is_ordered) || shades > SHADES_MAX)
        return colour_of_look(legend_look(runs, series));
    return chart_words(r->chart, "%s", legend_colour(runs, series).text);
}

/* Below the heading of a block, a row "off" would seem to repeat that heading's setting. */
static bool name_switches(const struct board_reading *r, const char **names)
{
    const struct factors *f = &r->plan->factors;
    const struct board *b = r->board;
    if (b->has_curves || b->facet_count == 1 || factors_levels(f, FACTOR_SERIES) != b->series_count)
        return false;
    for (unsigned i = 0; i < b->series_count; i++)
        if (strcmp(names[i], "on") != 0 && strcmp(names[i], "off") != 0)
            return false;
    for (unsigned i = 0; i < b->series_count; i++) {
        const unsigned level = factors_level_of(f, FACTOR_SERIES, r->plan->runs->firsts[i]->group);
        names[i] = names_own_or_given(
            r->chart, r->plan->runs, factors_level_name(f, FACTOR_SERIES, level, &r->chart->arena));
    }
    return true;
}

/* Like its colour, an algorithm keeps its shape, unless two series would then share one. */
static unsigned shape_of_series(const struct plot_runs *runs, unsigned series)
{
    bool is_taken[BOARD_SHAPES] = {false};
    for (unsigned i = 0; i < runs->series_count; i++) {
        const unsigned shape = legend_look_of_run(runs, runs->firsts[i]) % BOARD_SHAPES;
        if (is_taken[shape])
            return series % BOARD_SHAPES;
        is_taken[shape] = true;
    }
    return legend_look_of_run(runs, runs->firsts[series]) % BOARD_SHAPES;
}

static void name_series(const struct board_reading *r)
{
    struct board *b = r->board;
    struct chart *chart = r->chart;
    const char **names = (const char **) arena_array(&chart->arena, b->series_count, sizeof *names);
    for (unsigned i = 0; i < b->series_count; i++)
        names[i] = names_of_series(chart, r->plan->runs, i);
    const char *heading = chart->legend_heading != NULL ? chart->legend_heading : "";
    const bool has_free_names = chart->own_label_count == 0;
    if (*heading == '\0' && has_free_names && !b->has_curves && b->series_count > 1)
        heading = names_take_common(&chart->arena, names, b->series_count);
    if (has_free_names && name_switches(r, names))
        heading = "";
    b->series_heading = *heading != '\0' ? heading : NULL;
    chart->legend_heading = NULL;
    const bool is_alone = b->has_curves && b->series_count == 1 && has_free_names;
    b->series = arena_array(&chart->arena, b->series_count, sizeof *b->series);
    for (unsigned i = 0; i < b->series_count; i++)
        b->series[i]
            = (struct board_series){is_alone ? "" : names[i], .colour = colour_of_series(r, i),
                                    .letter = i, .shape = shape_of_series(r->plan->runs, i)};
}

/* A first word such as "eu" or "dc1" is the name of a place. */
static const char *capitalised(struct arena *arena, const char *text)
{
    const size_t letters = strspn(text, "abcdefghijklmnopqrstuvwxyz");
    const bool is_word = letters > 2 && strchr(" ,:-", text[letters]) != NULL;
    return is_word ? arena_format(arena, "%c%s", toupper((unsigned char) *text), text + 1) : text;
}

/* If the facets differ in their algorithm, and no key has the colours, each takes its own. */
static void name_facets(const struct board_reading *r)
{
    struct board *b = r->board;
    const struct factors *f = &r->plan->factors;
    struct arena *arena = &r->chart->arena;
    b->facets = arena_array(arena, b->facet_count, sizeof *b->facets);
    bool has_designs = false;
    for (const struct factor *one = f->all; one != NULL && one < f->all + f->count; one++)
        if (one->role == FACTOR_PANEL) {
            b->facet_columns = one->count;
            has_designs |= factor_is_design(one);
        }
    if (b->facet_columns > 4 || factors_count(f, FACTOR_PANEL) < 2)
        b->facet_columns = b->facet_count;
    const struct factor *first = factors_first(f, FACTOR_PANEL);
    const bool begins_with_name = first != NULL && first->competes && !first->is_setting;
    const bool keeps_case = has_designs || begins_with_name || r->chart->own_label_count > 0;
    for (unsigned i = 0; i < b->facet_count; i++) {
        const char *name = names_own_or_given(r->chart, r->plan->runs,
                                              factors_level_name(f, FACTOR_PANEL, i, arena));
        b->facets[i].heading = keeps_case ? name : capitalised(arena, name);
    }
    if (!has_designs || (b->has_curves && b->series_count > 1))
        return;
    for (unsigned i = 0; i < board_cell_count(b); i++)
        if (r->caveats[i].runs > 0)
            b->facets[i / b->x_count % b->facet_count].colour
                = colour_of_look(legend_look_of_run(r->plan->runs, r->caveats[i].run));
}

/* The setup counts only whole variants. */
static void note_runs(const struct board_reading *r)
{
    unsigned least = UINT_MAX, most = 0;
    for (const struct caveats *c = r->caveats; c < r->caveats + board_cell_count(r->board); c++) {
        least = c->runs > 0 && c->runs < least ? c->runs : least;
        most = c->runs > most ? c->runs : most;
    }
    chart_note(r->chart, "%s%s per %s.", least < most ? phrase_format("%u to ", least).text : "",
               phrase_counted(most, "run").text, r->board->has_curves ? "point" : "row");
}

static bool has_room(const struct board_reading *r)
{
    const struct board *b = r->board;
    if (!b->has_curves || b->series_count <= CHART_LOOKS)
        return true;
    return failure_set_user(r->failure,
                            "one plot shows at most %u curves, but there are %u; choose variants "
                            "with --variant NAME, which can be repeated, or use a heatmap for two "
                            "varied parameters",
                            CHART_LOOKS, b->series_count);
}

static bool is_empty(const struct board *b)
{
    for (const struct board_panel *p = b->panels; p < b->panels + b->panel_count; p++)
        for (unsigned i = 0; i < board_cell_count(b); i++)
            if (p->cells[i].state != CELL_ABSENT && p->cells[i].state != CELL_EMPTY)
                return false;
    return true;
}

static bool shows_untested(const struct board_reading *r)
{
    const struct board *b = r->board;
    for (unsigned i = 0; i < board_cell_count(b); i++)
        if (r->caveats[i].untested > 0 && b->panels->cells[i].state != CELL_NO_LEADER)
            return false;
    return !b->omits_runs && r->plan->runs->untested.never_led > 0;
}

/* ---- Scales ---------------------------------------------------------------------------------- */

/* Whether the panel has messages by the size of the cluster. */
static bool shows_growth(const struct board_reading *r, const struct board_panel *p)
{
    return metric_traits_of(p->metric).subject == ABOUT_MESSAGES && r->board->has_curves
           && strcmp(r->plan->x.key, "cluster.nodes") == 0;
}

static bool has_guides(const struct board_reading *r, const struct board_panel *p)
{
    const struct board_plan *plan = r->plan;
    const bool is_subject = plan->metric_count > 0 || p == r->board->panels;
    const bool counts_messages = shows_growth(r, p) && p->metric->unit == UNIT_COUNT;
    return plan->has_guides || (counts_messages && is_subject && plan->y_log != LOG_NO);
}

/* `shows_power`: a logarithmic axis suits the values, however little they span. */
static enum chart_log wish_for(const struct board_reading *r, enum overlay_column axis,
                               bool shows_power)
{
    const enum chart_log wish = axis == OVERLAY_X ? r->plan->x_log : r->plan->y_log;
    if (wish != LOG_AUTOMATIC)
        return wish;
    return wishes_log(r->request, axis, shows_power ? LOG_YES : LOG_AUTOMATIC);
}

static bool has_wide_x(const struct board_plan *plan)
{
    const struct extent e = axis_extent(&plan->x);
    return e.most > CURVE_SPAN * e.least;
}

static void choose_scale(const struct board_reading *r, struct board_panel *p)
{
    const struct board *b = r->board;
    struct extent e = ruler_extent(b, p, 0, b->facet_count), values = {0};
    for (unsigned at = 0; at < board_cell_count(b); at++)
        extent_add(&values, p->cells[at].value, NAN, NAN);
    e.least_finished = b->has_curves ? values.least_finished : 0; /* small rows have numbers */
    p->has_guides = has_guides(r, p);
    /* Over a linear axis of times, a logarithmic one would bend a straight line. */
    const bool may_bend = r->plan->x.kind == VALUES_DURATIONS && !has_wide_x(r->plan);
    const bool is_steep = b->has_curves && !may_bend && values.most > CURVE_SPAN * values.least;
    const enum chart_log wish = wish_for(r, b->has_curves ? OVERLAY_Y : OVERLAY_X,
                                         (p->has_guides || is_steep) && e.least > 0);
    p->is_logarithmic = scale_choose_logarithmic(r->chart, &e, p->title, wish);
    for (unsigned at = 0; p->is_logarithmic && at < board_cell_count(b); at++)
        if (p->cells[at].low < p->cells[at].value / SCALE_BAR_SPAN)
            chart_note(r->chart, "An interval that reaches the edge continues beyond it.");
    p->adds_split_brain = !b->has_curves && p == b->panels && p->fill != NULL && !p->is_logarithmic;
}

/* A fault that is shorter than the timeout deposes nobody. 0: the variants have no common one. */
static double timeout_on_x(const struct board_plan *plan)
{
    const struct contenders *all = plan->runs->contenders;
    const char *last = strrchr(plan->x.key, '.');
    const double timeout = all->all->traits.failure_timeout;
    if (!starts_with(plan->x.key, "faults.") || strcmp(last, ".for") != 0
        || plan->x.kind != VALUES_DURATIONS)
        return 0;
    for (size_t i = 0; i < all->count; i++)
        if (all->all[i].traits.failure_timeout != timeout)
            return 0;
    return timeout > plan->x.at[0] && timeout < plan->x.at[plan->x.count - 1] ? timeout : 0;
}

/* "1 s" and "2 s", as on the other axis. The facets of a grid have no room for that. */
static void put_units_on_marks(const struct board_reading *r)
{
    const struct axis *x = &r->plan->x;
    struct chart_axis *axis = &r->board->x;
    const char *unit = caption_unit(UNIT_SECONDS, x->at[x->count - 1]).name;
    axis->label = axis_caption(x, &r->chart->arena);
    axis->has_units = true;
    for (struct chart_mark *m = axis->marks; m < axis->marks + axis->mark_count; m++)
        m->text = m->at > 0 ? chart_words(r->chart, "%s %s", m->text, unit) : m->text;
}

/* A power of x is a straight line only if both axes are logarithmic. */
static void make_x_axis(const struct board_reading *r)
{
    struct board *b = r->board;
    const struct board_plan *plan = r->plan;
    const struct extent e = axis_extent(&plan->x);
    bool shows_power = false;
    for (const struct board_panel *p = b->panels; p < b->panels + b->panel_count; p++)
        if (p->kind == PANEL_METRIC && p->is_logarithmic)
            shows_power |= has_wide_x(plan) || p->has_guides || shows_growth(r, p);
    b->x = axis_to_scale(&plan->x, r->chart, wish_for(r, OVERLAY_X, shows_power && e.least > 0));
    if (plan->x.kind == VALUES_DURATIONS && b->facet_count == 1 && r->request->x_label == NULL)
        put_units_on_marks(r);
    if (b->x.kind == MARKS_VALUES && b->x_count > LABELLED_MAX)
        b->x.kind = MARKS_ROUND;
    if (b->panels->has_guides)
        b->x.label = "Number of nodes n";
    if (b->x.logarithmic)
        b->x.label = chart_words(r->chart, "%s, log\u00a0scale", b->x.label);
    b->timeout = timeout_on_x(plan) * b->x.factor;
}

/* ---- The user's ranges, overlay and labels --------------------------------------------------- */

static struct chart_axis axis_of_values(const struct board_panel *p)
{
    const enum metric_unit unit = p->metric->unit;
    return (struct chart_axis){.logarithmic = p->is_logarithmic,
                               .unit = unit,
                               .factor = unit == UNIT_RATIO ? 100 : 1,
                               .has_rates = p->kind == PANEL_RATE};
}

static struct chart_axis axis_of_rows(const struct board_reading *r)
{
    const struct board *b = r->board;
    struct chart_axis axis = chart_names(board_cell_count(b), true);
    for (unsigned at = 0; at < board_cell_count(b); at++) {
        const unsigned facet = at / b->series_count, series = at % b->series_count;
        if (board_cell(b, b->panels, facet, series, 0)->state != CELL_ABSENT)
            chart_mark(r->chart, &axis, axis.mark_count + 1, b->series[series].name);
    }
    return axis;
}

static void take_wishes(const struct board_reading *r, const struct chart_panel *wished,
                        struct board_panel *p)
{
    struct board *b = r->board;
    const struct chart_axis *values = b->has_curves ? &wished->y : &wished->x;
    if (b->has_curves ? r->request->y_range_count > 0 : r->request->x_range != NULL)
        p->range = (struct board_range){values->from / values->factor, values->to / values->factor};
    p->overlay = arena_array(&r->chart->arena, wished->dot_count, sizeof *p->overlay);
    p->overlay_count = wished->dot_count;
    for (unsigned i = 0; i < wished->dot_count; i++) {
        const struct chart_dot *dot = &wished->dots[i];
        p->overlay[i] = (struct board_point){dot->x, dot->y, dot->style};
        *(b->has_curves ? &p->overlay[i].y : &p->overlay[i].x) /= values->factor;
    }
    if (!b->has_curves || wished->x.kind != MARKS_ROUND)
        return;
    const bool is_given = r->request->x_range != NULL;
    b->x.from = is_given ? wished->x.from : fmin(b->x.from, wished->x.from);
    b->x.to = is_given ? wished->x.to : fmax(b->x.to, wished->x.to);
    b->x.kind = MARKS_ROUND;
}

/* wishes_apply() reads them into the axes of ordinary panels, so each metric gets one for now. */
static bool apply_wishes(const struct board_reading *r)
{
    struct board *b = r->board;
    struct chart *chart = r->chart;
    const struct plot_request *request = r->request;
    struct board_panel *of_metrics[BOARD_PANELS_MAX];
    unsigned count = 0;
    for (struct board_panel *p = b->panels; p < b->panels + b->panel_count; p++) {
        if (p->metric == NULL)
            continue;
        struct chart_panel *wished = chart_panel(chart);
        wished->metric = p->metric->name;
        wished->x = b->has_curves ? b->x : axis_of_values(p);
        wished->y = b->has_curves ? axis_of_values(p) : axis_of_rows(r);
        if (b->has_curves && request->y_label_count > 0) {
            p->title = request->y_labels[count % request->y_label_count];
            p->gloss = "";
        }
        of_metrics[count++] = p;
    }
    const bool good = wishes_apply(chart, request, r->failure);
    for (unsigned i = 0; good && i < count; i++)
        take_wishes(r, &chart->panels[i], of_metrics[i]);
    chart->panel_count = 0;
    if (request->x_label != NULL)
        b->x.label = request->x_label;
    if (!b->has_curves && request->y_label_count > 0)
        b->series_heading = request->y_labels[0];
    return good;
}

/* ---- The whole ------------------------------------------------------------------------------- */

static unsigned find_choice(const struct board_reading *r)
{
    const struct answer *a = r->plan->answer;
    if (a == NULL || a->count < 2 || r->board->divides_variants)
        return UINT_MAX;
    for (unsigned at = 0; at < board_cell_count(r->board); at++)
        if (r->caveats[at].runs > 0 && r->caveats[at].run->group == a->outcome.choice)
            return at;
    return UINT_MAX;
}

static void note_choice(const struct board_reading *r)
{
    const struct answer *a = r->plan->answer;
    if (r->board->choice == UINT_MAX)
        return;
    if (r->board->has_curves)
        chart_note(r->chart, "A ring marks the choice.");
    const uint32_t choice = a->outcome.choice;
    if (r->plan->shows_timeouts && a->too_short != GROUP_NONE && a->too_short != choice)
        chart_note(r->chart, "It has the shortest timeout with estimated false failovers below %s.",
                   rate_limit_words(a->checks.objectives[choice].rate_limit).text);
}

/* "Downtime by algorithm and packet loss" */
static const char *describe(const struct board_reading *r)
{
    const struct factors *f = &r->plan->factors;
    const char *text = r->board->panels->title;
    for (unsigned i = 0; i < f->count; i++) {
        const char *joint = i + 1 < f->count ? ", " : " and ";
        text = arena_format(&r->chart->arena, "%s%s%s", text, i == 0 ? " by " : joint,
                            names_of_factor(r->chart, r->plan->runs, f->all[i].key));
    }
    return text;
}

bool board_read(struct database *database, struct board_plan *plan,
                const struct plot_request *request, struct chart *chart, struct failure *failure)
{
    struct board *b = arena_array(&chart->arena, 1, sizeof *b);
    struct board_reading r = {database, plan, request, chart, failure, .board = b};
    b->has_curves = plan->x.count > 0;
    b->is_bare = request->metric_count > 0 && !request->has_usual_metric;
    if (b->has_curves && plan->x_log == LOG_YES && plan->x.kind >= VALUES_RANGES)
        return failure_set_user(failure,
                                "the values of %s are no numbers, so their axis cannot be "
                                "logarithmic; use --log y or none",
                                plan->x.key);
    if (runs_answer(database, plan->runs, failure) == NULL)
        return false;
    plan_group(plan, chart);
    b->series_count = plan->runs->series_count;
    b->facet_count = factors_levels(&plan->factors, FACTOR_PANEL);
    b->x_count = b->has_curves ? plan->x.count : 1;
    b->joins_points = plan->x.kind != VALUES_NAMES;
    b->no_leader = chart_words(chart, "no leader");
    b->never_elects = chart_words(chart, "never elects a leader");
    if (!has_room(&r))
        return false;
    place_runs(&r);
    if (b->divides_variants)
        note_runs(&r);
    b->choice = find_choice(&r);
    name_series(&r);
    name_facets(&r);
    failures_find_hazards(&r);
    if (!faults_describe_blocks(&r) || !panels_choose(&r))
        return false;
    if (plan->metric_count == 0 && is_empty(b))
        return chart_empty(chart, "no run has a headline metric");
    goals_tell_missed(&r);
    chart->subject = describe(&r);
    note_choice(&r);
    b->shows_untested = shows_untested(&r);
    for (struct board_panel *p = b->panels; p < b->panels + b->panel_count; p++)
        if (p->kind == PANEL_METRIC)
            choose_scale(&r, p);
    if (b->has_curves)
        make_x_axis(&r);
    if (!apply_wishes(&r))
        return false;
    board_write_csv(&r);
    failures_blame_designs(&r);
    struct chart_panel *panel = chart_panel(chart);
    panel->board = b;
    panel->height = 0;
    chart->script = "";
    chart->wide = true;
    return true;
}
