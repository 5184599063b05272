/* The problems of a board: what makes a cell unsafe, the share of its runs with each problem, and
 * the rate of false failovers. */
#include <math.h>
#include <string.h>

#include "analysis/base/join.h"
#include "analysis/compare/answer/answer.h"
#include "analysis/compare/answer/marks.h"
#include "analysis/plot/board/reading.h"
#include "analysis/plot/colours.h"
#include "analysis/plot/legend.h"
#include "analysis/plot/rates.h"
#include "analysis/rate/words.h"

/* Besides the marks of the tables. */
enum { ENDED_EARLY = FAILURE_MARK_COUNT, KIND_COUNT };

#define MINOR_SHARE 0.2 /* of a cell's runs; a rarer problem gets no panel, unless it is unsafe */
#define Z_95 1.959964
static constexpr unsigned NAMES_MAX = 4; /* in a warning */

/* ---- Hazards --------------------------------------------------------------------------------- */

static void name_unsafe_series(const struct board_reading *r)
{
    const struct board *b = r->board;
    for (unsigned i = 0; i < b->series_count; i++) {
        struct board_series *series = &b->series[i];
        struct caveats all = {0};
        for (unsigned run = 0; run < r->plan->runs->count; run++)
            if (r->places[run] != GROUP_NONE && r->plan->runs->runs[run].series == i)
                caveats_add(&all, &r->plan->runs->runs[run]);
        const char *hazard = caveats_hazard(r->chart, all);
        series->is_unsafe = hazard != NULL;
        series->full_name = caveats_with_design_gap(r->chart, r->plan->runs, i, series->name);
        if (hazard != NULL && b->has_curves) /* a row has it beside its bar */
            series->full_name = *series->name != '\0'
                                    ? chart_words(r->chart, "%s (%s)", series->name, hazard)
                                    : hazard;
        if (hazard != NULL && b->has_curves && b->joins_points)
            chart_note(r->chart, "A dotted curve has unsafe runs at some of its points.");
    }
}

void failures_find_hazards(const struct board_reading *r)
{
    struct board *b = r->board;
    struct board_hazard *all = arena_array(&r->chart->arena, board_cell_count(b), sizeof *all);
    for (unsigned i = 0; i < r->plan->runs->count; i++)
        if (r->places[i] != GROUP_NONE)
            all[r->places[i]].time
                += r->scores[i]->of[SCORE_SPLIT_BRAIN] / r->caveats[r->places[i]].runs;
    for (unsigned at = 0; at < board_cell_count(b); at++) {
        all[at].name = caveats_hazard(r->chart, r->caveats[at]);
        all[at].is_worse = r->caveats[at].violation;
        all[at].text = chart_words(r->chart, "%s",
                                   metric_value_text(UNIT_SECONDS, all[at].time, false).text);
    }
    b->hazards = all;
    name_unsafe_series(r);
}

/* " (split brain)" or "", for the runs at one value of x, or in one facet. */
static const char *hazard_of_level(const struct board_reading *r, bool is_of_x, unsigned level)
{
    const struct board *b = r->board;
    struct caveats all = {0};
    for (unsigned run = 0; run < r->plan->runs->count; run++) {
        const uint32_t at = r->places[run];
        const unsigned own = is_of_x ? at % b->x_count : at / b->x_count % b->facet_count;
        if (at != GROUP_NONE && own == level)
            caveats_add(&all, &r->plan->runs->runs[run]);
    }
    const char *hazard = caveats_hazard(r->chart, all);
    return hazard != NULL ? chart_words(r->chart, " (%s)", hazard) : "";
}

void failures_blame_designs(const struct board_reading *r)
{
    struct board *b = r->board;
    const struct factors *f = &r->plan->factors;
    const struct factor *series = factors_first(f, FACTOR_SERIES), *x = factors_first(f, FACTOR_X);
    const bool series_compete = series != NULL && series->competes;
    const bool has_names = !b->joins_points && x != NULL;
    const bool is_of_x = has_names && (factor_is_design(x) || (x->competes && !series_compete));
    bool is_of_facets = false;
    for (const struct factor *one = f->all; one != NULL && one < f->all + f->count; one++)
        is_of_facets |= one->role == FACTOR_PANEL && factor_is_design(one) && b->series_count > 1;
    if (!b->has_curves || (!is_of_x && (!is_of_facets || series_compete)))
        return;
    if (is_of_x)
        b->x_hazards = (const char **) arena_array(&r->chart->arena, b->x_count, sizeof(char *));
    for (unsigned i = 0; is_of_x && i < b->x_count; i++)
        b->x_hazards[i] = hazard_of_level(r, true, i);
    for (unsigned i = 0; !is_of_x && i < b->facet_count; i++)
        b->facets[i].heading
            = chart_words(r->chart, "%s%s", b->facets[i].heading, hazard_of_level(r, false, i));
    for (struct board_series *one = b->series; one < b->series + b->series_count; one++) {
        one->full_name = one->name;
        one->is_unsafe = false;
    }
}

/* ---- Shares of the runs ---------------------------------------------------------------------- */

/* How much of a problem a run had; 0: none. */
static double size_in_run(const struct board_reading *r, unsigned i, unsigned kind)
{
    const struct plot_run *run = &r->plan->runs->runs[i];
    const double *of = r->scores[i]->of;
    const struct variant_facts *facts = &r->plan->runs->answer->facts[run->group];
    const bool is_down = of[SCORE_STAYS_DOWN] > 0;
    const bool stays_down
        = run->never_led
          || (is_down && defect_stays_down(&r->plan->runs->contenders->all[run->group].problems));
    const double sizes[KIND_COUNT] = {
        [FAILURE_VIOLATION] = of[SCORE_BROKEN],
        [FAILURE_SPLIT_BRAIN] = of[SCORE_SPLIT_BRAIN],
        [FAILURE_LATE_WRITES] = facts->shows_late_writes ? of[SCORE_LATE_WRITES] : 0,
        [FAILURE_DOUBLE_GRANTS] = of[SCORE_DOUBLE_GRANTS],
        [FAILURE_STALE_WRITES] = run->stale_writes ? of[SCORE_STALE_WRITES] : 0,
        [FAILURE_LOST_WRITES] = of[SCORE_LOST_WRITES],
        [FAILURE_STAYS_DOWN] = stays_down,
        [FAILURE_MISSED_GOAL] = of[SCORE_FAILED],
        [FAILURE_UNSTABLE] = is_down && !stays_down,
        [FAILURE_STORMS] = run->storms,
        [FAILURE_FALSE_FAILOVERS] = of[SCORE_FALSE_FAILOVERS],
        [FAILURE_FLAPPING] = of[SCORE_FLAPPING],
        [ENDED_EARLY] = run->ended_early,
    };
    return sizes[kind];
}

struct failure_sum {
    unsigned hits;
    double size;
};

static struct board_cell share_cell(const struct board_reading *r, unsigned kind,
                                    struct failure_sum t, const struct caveats *c)
{
    struct board_cell cell = absent_cell;
    if (c->runs == 0 || (t.hits == 0 && caveats_never_led(*c))) /* a 0 would seem good news */
        return cell;
    if (kind == FAILURE_LOST_WRITES && c->unmeasured_losses) {
        cell.state = CELL_EMPTY;
        cell.text = "not measured";
        return cell;
    }
    const struct estimate share = estimate_share(t.hits, c->runs, Z_95);
    /* A row has its count instead, but a band must not shrink to nothing. */
    const bool all_agree = (t.hits == 0 || t.hits == c->runs) && !r->board->has_curves;
    cell.state = CELL_VALUE;
    cell.runs = c->runs;
    cell.value = (double) t.hits / c->runs;
    cell.has_interval = !all_agree;
    cell.low = all_agree ? cell.value : share.low;
    cell.high = all_agree ? cell.value : share.high;
    cell.text = t.hits > 0 ? chart_words(r->chart, "%u of %u", t.hits, c->runs) : "0";
    return cell;
}

static const char *fill_of(unsigned kind, bool is_unsafe)
{
    if (is_unsafe)
        return colours[COLOUR_SPLIT_BRAIN].fill;
    if (kind == FAILURE_STORMS)
        return colours[COLOUR_STORM].fill;
    const bool deposes = kind == FAILURE_FALSE_FAILOVERS || kind == FAILURE_FLAPPING;
    return colours[deposes ? COLOUR_SPURIOUS : COLOUR_OUTAGE].fill;
}

/* Returns the number of cells that had the problem. */
static unsigned count_problem(const struct board_reading *r, unsigned kind, struct board_problem *p)
{
    const struct board *b = r->board;
    struct chart *chart = r->chart;
    struct failure_sum *tallies = arena_array(&chart->arena, board_cell_count(b), sizeof *tallies);
    for (unsigned i = 0; i < r->plan->runs->count; i++) {
        const double size = r->places[i] != GROUP_NONE ? size_in_run(r, i, kind) : 0;
        if (size == 0)
            continue;
        tallies[r->places[i]].hits++;
        tallies[r->places[i]].size += size;
    }
    const char *noun
        = board_words(chart, kind == ENDED_EARLY ? "an early end" : mark_words[kind].noun);
    p->is_unsafe = kind != ENDED_EARLY && mark_words[kind].sign == SIGN_UNSAFE;
    p->is_minor = !p->is_unsafe;
    p->has_rates = kind == FAILURE_FALSE_FAILOVERS && failures_have_rates(r);
    p->yields_to_rates = kind >= FAILURE_FALSE_FAILOVERS;
    p->panel = (struct board_panel){
        PANEL_SHARE,
        chart_words(chart, "Runs with %s", noun),
        b->has_curves ? "95\u00a0% CI" : "",
        .problem = noun,
        .name = chart_words(chart, "share of runs with %s", noun),
        .cells = arena_array(&chart->arena, board_cell_count(b), sizeof(struct board_cell)),
        .fill = fill_of(kind, p->is_unsafe),
        .counts_missed_goals = kind == FAILURE_MISSED_GOAL};
    if (p->is_unsafe && kind != FAILURE_VIOLATION)
        p->panel.size_name = kind == FAILURE_SPLIT_BRAIN ? "time" : "count";
    unsigned cells = 0;
    for (unsigned at = 0; at < board_cell_count(b); at++) {
        struct board_cell *cell = &p->panel.cells[at];
        *cell = share_cell(r, kind, tallies[at], &r->caveats[at]);
        if (tallies[at].hits > 0 && p->panel.size_name != NULL)
            cell->size = tallies[at].size / tallies[at].hits;
        const bool has_rate = p->has_rates && rates_find(r->plan->runs, &r->caveats[at]) != NULL;
        if (cell->value > MINOR_SHARE && b->panels->cells[at].state != CELL_NO_LEADER && !has_rate)
            p->is_minor = false;
        cells += tallies[at].hits > 0;
    }
    return cells;
}

/* Where rates decide, a variant can have too many false failovers although its runs had none. */
static unsigned count_high_rates(const struct board_reading *r)
{
    const struct answer *a = r->plan->runs->answer;
    unsigned cells = 0;
    for (const struct caveats *c = r->caveats; c < r->caveats + board_cell_count(r->board); c++)
        cells += c->runs > 0 && marks_runs(a, c->run->group, FAILURE_FALSE_FAILOVERS) > 0;
    return cells;
}

void failures_count(struct board_reading *r)
{
    const bool has_rates = r->plan->runs->answer->has_rates && !r->board->divides_variants;
    unsigned cells = 0;
    bool has_split_brain = false;
    for (unsigned at = 0; at < board_cell_count(r->board); at++) {
        cells += r->caveats[at].runs > 0;
        /* The metric `split_brain` also counts late writes. */
        has_split_brain |= r->caveats[at].split_brain || r->caveats[at].late_writes;
    }
    r->problems = arena_array(&r->chart->arena, KIND_COUNT, sizeof *r->problems);
    for (unsigned kind = 0; kind < KIND_COUNT; kind++) {
        struct board_problem *p = &r->problems[r->problem_count];
        const unsigned hits = count_problem(r, kind, p);
        const bool is_rate = kind == FAILURE_FALSE_FAILOVERS && has_rates;
        const unsigned told = is_rate ? count_high_rates(r) : hits;
        r->problem_count += hits > 0;
        if (told > 0)
            chart_note(r->chart, "%u of %s had %s%s.", told,
                       phrase_counted(cells, r->board->has_curves ? "point" : "row").text,
                       is_rate ? "too many " : "", p->panel.problem);
    }
    const bool can_split = r->plan->runs->contenders->study.kind != STUDY_OF_ELECTION;
    if (can_split && !has_split_brain && !r->board->omits_runs)
        chart_note(r->chart, "No run had split brain.");
}

/* ---- The rate of false failovers ------------------------------------------------------------- */

bool failures_have_rates(const struct board_reading *r)
{
    return !r->board->divides_variants && rates_exist(r->plan->runs->answer);
}

static void take_rate(const struct board_reading *r, struct board_cell *cell,
                      const struct rate *rate, struct rate_limit own)
{
    cell->state = CELL_VALUE;
    cell->runs = (unsigned) rate->runs;
    cell->value = rate->per_day.value;
    cell->low = rate->per_day.low;
    cell->high = rate->per_day.high;
    cell->has_interval = rate_has_upper_end(rate);
    cell->fails = own.is_objective && rate_is_clearly_too_high(rate, own);
    cell->text
        = chart_words(r->chart, "%s%s", rate_cell(rate, rates_unit(r->plan->runs->answer)).text,
                      cell->fails ? " FAIL" : "");
    if (!rate_has_hits(rate) && r->board->has_curves)
        chart_caution(r->chart,
                      board_words(r->chart, "A curve ends where no false failover was found"));
}

static unsigned count_runs_with_false_failovers(const struct board_reading *r, unsigned at)
{
    unsigned count = 0;
    for (unsigned i = 0; i < r->plan->runs->count; i++)
        count += r->places[i] == at && size_in_run(r, i, FAILURE_FALSE_FAILOVERS) > 0;
    return count;
}

static bool lacks_estimate(const struct board_reading *r, unsigned at)
{
    const struct caveats *c = &r->caveats[at];
    return c->runs > 0 && !caveats_never_led(*c) && rates_find(r->plan->runs, c) == NULL;
}

static bool has_any_estimate(const struct board_reading *r, unsigned series)
{
    const struct board *b = r->board;
    for (unsigned facet = 0; facet < b->facet_count; facet++)
        for (unsigned x = 0; x < b->x_count; x++)
            if (rates_find(r->plan->runs, &r->caveats[board_index(b, facet, series, x)]) != NULL)
                return true;
    return false;
}

/* Names each curve that has no estimate at all, and the single points of the others. */
static const char *name_unestimated(const struct board_reading *r)
{
    const struct board *b = r->board;
    const struct plot_runs *runs = r->plan->runs;
    struct arena *arena = &r->chart->arena;
    bool *is_named = arena_array(arena, b->series_count, sizeof *is_named);
    const char *names[NAMES_MAX] = {};
    unsigned count = 0;
    for (unsigned at = 0; at < board_cell_count(b); at++) {
        const struct plot_run *run = r->caveats[at].run;
        if (!lacks_estimate(r, at) || is_named[run->series])
            continue;
        is_named[run->series] = !has_any_estimate(r, run->series);
        const char *variant = caption_variant(arena, runs->groups->groups[run->group].name);
        if (count < NAMES_MAX)
            names[count]
                = is_named[run->series]
                      ? b->series[run->series].name
                      : arena_format(arena, "“%s”", names_own_or_given(r->chart, runs, variant));
        count++;
    }
    if (count > NAMES_MAX)
        names[NAMES_MAX - 1] = arena_format(arena, "%u others", count - NAMES_MAX + 1);
    return join_list(arena, names, count < NAMES_MAX ? count : NAMES_MAX, " and ");
}

struct board_panel failures_rates(const struct board_reading *r)
{
    const struct answer *a = r->plan->runs->answer;
    const unsigned count = board_cell_count(r->board);
    struct board_panel panel = {PANEL_RATE,
                                board_words(r->chart, "False failovers"),
                                "estimated, 95\u00a0% CI",
                                .cells = arena_array(&r->chart->arena, count, sizeof *panel.cells),
                                .name = RATES_NAME,
                                .is_logarithmic = true,
                                .common_limit = rates_common_limit(a),
                                .period_days = rates_unit(a).period_days};
    unsigned unknown = 0, affected = 0;
    for (unsigned at = 0; at < count; at++) {
        struct board_cell *cell = &panel.cells[at];
        const struct caveats *c = &r->caveats[at];
        *cell = absent_cell;
        if (c->runs == 0)
            continue;
        const struct rate_limit limit = a->checks.objectives[c->run->group].rate_limit;
        const struct rate *rate = rates_find(r->plan->runs, c);
        cell->limit = limit.per_day;
        cell->limit_style = RATES_LIMIT_STYLE;
        if (rate != NULL) {
            take_rate(r, cell, rate, limit);
            continue;
        }
        const unsigned hits = count_runs_with_false_failovers(r, at);
        cell->state = CELL_EMPTY;
        cell->text = hits > 0 ? chart_words(r->chart, "in %u of %u runs", hits, c->runs)
                              : caveats_absence(r->chart, *c, RATES_NO_ESTIMATE);
        unknown += lacks_estimate(r, at);
        affected += hits > 0;
    }
    if (unknown > 0 && r->board->has_curves)
        chart_caution(
            r->chart,
            chart_words(r->chart, "No estimate for %s; the runs had false failovers at %u of %s",
                        name_unestimated(r), affected, phrase_counted(unknown, "point").text));
    rates_note(r->chart);
    return panel;
}
