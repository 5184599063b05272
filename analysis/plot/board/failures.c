/* The failures of a board. Rows have a panel for each kind, with the share of their runs that had
 * it. Curves have a strip that counts these runs. */
#include <math.h>
#include <string.h>

#include "analysis/compare/answer/marks.h"
#include "analysis/compare/answer/verdict.h"
#include "analysis/compare/winner/defect.h"
#include "analysis/plot/board/reading.h"
#include "analysis/plot/colours.h"
#include "analysis/rate/words.h"

/* Besides the marks of the tables. */
enum { ENDED_EARLY = FAILURE_MARK_COUNT, KIND_COUNT };

#define UNDECIDED_SHADE 0.01 /* as the share of a cell */
#define TOO_HIGH_SHADE 0.5
#define NAMED_MAX 2u /* curves without a problem; more are only counted */

static const struct {
    const char *fill;
    const char *runs; /* the heading of its counts; it defines a term that is not the field's */
    const char *size; /* the noun of its size; "": that is a time; NULL: it has none */
} kinds[KIND_COUNT] = {
    [FAILURE_VIOLATION] = {"#3D0A14", .runs = "runs"},
    [FAILURE_SPLIT_BRAIN] = {"#A52A14", "runs with two active leaders", .size = ""},
    [FAILURE_LATE_WRITES] = {"#DB5F45", "runs in which an old leader wrote", .size = "write"},
    [FAILURE_DOUBLE_GRANTS] = {"#B8327A", "runs with two holders of a lock", .size = "grant"},
    [FAILURE_STALE_WRITES] = {"#D66BA6", "runs with writes by an old leader", .size = "write"},
    [FAILURE_LOST_WRITES] = {"#6A2C82", "runs", .size = "write"},
    [FAILURE_STAYS_DOWN] = {"#3A4148", .runs = "runs without recovery"},
    [FAILURE_MISSED_GOAL] = {"#4A6491", .runs = "runs that failed an expectation"},
    [FAILURE_UNSTABLE] = {"#8A6A1C", .runs = "runs that never settled"},
    [FAILURE_STORMS] = {"#E07B1A", .runs = "runs with 10+ rounds in a row"},
    [FAILURE_FALSE_FAILOVERS]
    = {"#E3A81E", .runs = "runs that deposed a healthy or stalled leader"},
    [FAILURE_FLAPPING] = {"#B5A631", .runs = "runs that replaced 10+ live leaders"},
    [ENDED_EARLY] = {"#7C8794", .runs = "runs"},
};
_Static_assert(KIND_COUNT + PLOT_METRICS_MAX + 3 <= BOARD_PANELS_MAX, "each kind has its panel");

struct run_failures {
    double sizes[KIND_COUNT]; /* 0: the run did not have it */
    /* Another panel tells of it. So it needs no panel, but counts if other runs need one. */
    bool is_told[KIND_COUNT];
};

static const char *title_of(unsigned kind)
{
    if (kind == FAILURE_MISSED_GOAL)
        return "Goals";
    if (kind == ENDED_EARLY)
        return "Ended early";
    if (mark_words[kind].label != NULL)
        return mark_words[kind].label;
    return kind == FAILURE_FLAPPING ? "Flapping" : "False failovers";
}

static const char *noun_of(struct chart *chart, unsigned kind)
{
    return board_words(chart, kind == ENDED_EARLY ? "an early end" : mark_words[kind].noun);
}

static struct run_failures failures_of(const struct plot_run *run, const struct scores *scores,
                                       const struct contender *group)
{
    const double *of = scores->of;
    const bool is_down = of[SCORE_STAYS_DOWN] > 0;
    const bool stays_down = run->never_led || (is_down && defect_stays_down(&group->problems));
    const double in_other_panels = of[SCORE_LATE_WRITES] + of[SCORE_LOST_WRITES];
    struct run_failures failures = {.sizes = {
                                        [FAILURE_VIOLATION] = of[SCORE_BROKEN],
                                        [FAILURE_SPLIT_BRAIN] = of[SCORE_SPLIT_BRAIN],
                                        [FAILURE_LATE_WRITES] = of[SCORE_LATE_WRITES],
                                        [FAILURE_DOUBLE_GRANTS] = of[SCORE_DOUBLE_GRANTS],
                                        [FAILURE_STALE_WRITES] = of[SCORE_STALE_WRITES],
                                        [FAILURE_LOST_WRITES] = of[SCORE_LOST_WRITES],
                                        [FAILURE_STAYS_DOWN] = stays_down,
                                        [FAILURE_UNSTABLE] = is_down && !stays_down,
                                        [FAILURE_STORMS] = run->storms,
                                        [FAILURE_FALSE_FAILOVERS] = of[SCORE_FALSE_FAILOVERS],
                                        [FAILURE_FLAPPING] = of[SCORE_FLAPPING],
                                        [ENDED_EARLY] = run->ended_early,
                                        [FAILURE_MISSED_GOAL] = of[SCORE_FAILED],
                                    }};
    failures.is_told[FAILURE_STALE_WRITES] = of[SCORE_STALE_WRITES] <= in_other_panels;
    failures.is_told[FAILURE_FLAPPING] = of[SCORE_FALSE_FAILOVERS] > 0;
    return failures;
}

/* For each of the plan's runs. One that is not on the board has none. */
static const struct run_failures *read_failures(const struct board_reading *r)
{
    const struct plot_runs *runs = r->plan->runs;
    const struct board *b = r->board;
    struct run_failures *all = arena_array(&r->chart->arena, runs->count, sizeof *all);
    for (unsigned i = 0; i < runs->count; i++) {
        const struct plot_run *run = &runs->runs[i];
        if (r->places[i] == GROUP_NONE)
            continue;
        all[i] = failures_of(run, r->scores[i], &runs->contenders->all[run->group]);
        if (b->panel_count > 0 && b->panels->cells[r->places[i]].state == CELL_NO_LEADER)
            all[i].is_told[FAILURE_STAYS_DOWN] = true;
    }
    return all;
}

static const char *size_words(struct chart *chart, const char *noun, double size)
{
    if (*noun == '\0')
        return chart_words(chart, "%s", phrase_seconds(size).text);
    const struct phrase number = phrase_rough(size);
    return chart_words(chart, "%s %s%s", number.text, noun,
                       strcmp(number.text, "1") == 0 ? "" : "s");
}

struct failure_sum {
    unsigned hits;
    double size;
};

/* For each cell. */
static const struct failure_sum *tally_up(const struct board_reading *r,
                                          const struct run_failures *all, unsigned kind)
{
    struct failure_sum *tallies
        = arena_array(&r->chart->arena, board_cell_count(r->board), sizeof *tallies);
    for (unsigned i = 0; i < r->plan->runs->count; i++)
        if (all[i].sizes[kind] > 0) {
            tallies[r->places[i]].hits++;
            tallies[r->places[i]].size += all[i].sizes[kind];
        }
    return tallies;
}

/* A bare board has only a note on each kind. Its curves have a mark for split brain. */
static void tell_instead(const struct board_reading *r, unsigned kind, unsigned hits)
{
    const bool has_curves = r->board->has_curves;
    unsigned cells = 0;
    if (has_curves && kind == FAILURE_SPLIT_BRAIN)
        return;
    for (unsigned at = 0; at < board_cell_count(r->board); at++)
        cells += r->caveats[at].runs > 0;
    chart_caution(r->chart, chart_words(r->chart, "%u of %s had %s", hits,
                                        phrase_counted(cells, has_curves ? "point" : "row").text,
                                        noun_of(r->chart, kind)));
}

static bool is_unmeasured(const struct board_reading *r, unsigned kind, const struct caveats *c)
{
    const bool is_unknown = kind == FAILURE_LOST_WRITES && c->unmeasured_losses;
    if (is_unknown && (r->board->has_curves || r->board->is_bare)) /* else its cell says so */
        chart_caution(r->chart, "Lost writes were not measured in all variants");
    return is_unknown;
}

/* ---- The panels of rows ---------------------------------------------------------------------- */

struct board_cell share_cell(struct chart *chart, unsigned hits, unsigned runs)
{
    struct board_cell cell = absent_cell;
    cell.state = CELL_VALUE;
    cell.runs = runs;
    cell.value = (double) hits / runs;
    cell.text = hits > 0 ? chart_words(chart, "%u of %u", hits, runs) : "0";
    return cell;
}

static struct board_cell cell_of(const struct board_reading *r, unsigned kind, struct failure_sum t,
                                 const struct caveats *caveats)
{
    struct board_cell cell = absent_cell;
    if (caveats->runs == 0)
        return cell;
    if (is_unmeasured(r, kind, caveats)) {
        cell.state = CELL_EMPTY;
        cell.text = "not measured";
        return cell;
    }
    cell = share_cell(r->chart, t.hits, caveats->runs);
    if (t.hits > 0 && kinds[kind].size != NULL)
        cell.size = t.size / t.hits;
    if (!isnan(cell.size))
        cell.detail = size_words(r->chart, kinds[kind].size, cell.size);
    return cell;
}

static void add_panel(const struct board_reading *r, const struct run_failures *all, unsigned kind)
{
    struct board *b = r->board;
    const struct failure_sum *tallies = tally_up(r, all, kind);
    struct board_cell *cells = arena_array(&r->chart->arena, board_cell_count(b), sizeof *cells);
    unsigned hits = 0;
    for (unsigned i = 0; i < board_cell_count(b); i++) {
        cells[i] = cell_of(r, kind, tallies[i], &r->caveats[i]);
        hits += tallies[i].hits > 0;
    }
    if (b->is_bare) {
        tell_instead(r, kind, hits);
        return;
    }
    struct board_panel *p = &b->panels[b->panel_count++];
    *p = (struct board_panel){title_of(kind), board_words(r->chart, kinds[kind].runs),
                              .cells = cells, .problem = noun_of(r->chart, kind),
                              .fill = kinds[kind].fill};
    if (kinds[kind].size != NULL) {
        p->size_name = *kinds[kind].size == '\0' ? "time" : "count";
        p->gloss = chart_words(r->chart, "%s; mean %s", p->gloss, p->size_name);
    }
}

static bool occurs(const struct run_failures *all, unsigned count, unsigned kind)
{
    for (unsigned i = 0; i < count; i++)
        if (all[i].sizes[kind] > 0 && !all[i].is_told[kind])
            return true;
    return false;
}

/* Whether exactly the same runs had a worse failure, of which this one is then only the effect. */
static bool follows_worse(const struct run_failures *all, unsigned count, unsigned kind)
{
    if (kind != FAILURE_LATE_WRITES && kind != FAILURE_STALE_WRITES)
        return false;
    for (unsigned other = 0; other < kind; other++) {
        unsigned i = 0;
        while (i < count && (all[i].sizes[other] > 0) == (all[i].sizes[kind] > 0))
            i++;
        if (i == count)
            return true;
    }
    return false;
}

static void add_panels(const struct board_reading *r, const struct run_failures *all)
{
    const unsigned count = r->plan->runs->count;
    for (unsigned kind = 0; kind < KIND_COUNT; kind++)
        if (occurs(all, count, kind) && !follows_worse(all, count, kind))
            add_panel(r, all, kind);
}

/* ---- The strip of curves --------------------------------------------------------------------- */

/* An objective is about all runs together, so only failed expectations have a number. */
static struct strip_cell judge_goals(const struct board_reading *r, uint32_t group,
                                     struct strip_cell counted)
{
    if (marks_runs(r->verdict, group, FAILURE_MISSED_GOAL) > 0)
        return counted.share > 0 ? counted : (struct strip_cell){"FAIL", 1, .is_verdict = true};
    if (marks_runs(r->verdict, group, FAILURE_OPEN_GOAL) > 0)
        return (struct strip_cell){"?", UNDECIDED_SHADE, .is_verdict = true};
    return (struct strip_cell){r->verdict->checks.variants[group].has_goals ? "PASS" : NULL,
                               .is_verdict = true};
}

/* The counts of a table leave out the runs that also had a worse problem. */
static bool is_secondary(unsigned kind)
{
    return kind == FAILURE_LATE_WRITES || kind == FAILURE_STALE_WRITES || kind == FAILURE_FLAPPING;
}

static bool shows_rates(const struct board_reading *r, unsigned kind)
{
    return kind == FAILURE_FALSE_FAILOVERS && r->verdict->has_rates;
}

static struct strip_cell show_rate(const struct board_reading *r, uint32_t group)
{
    const struct variant_facts *facts = &r->verdict->facts[group];
    return (struct strip_cell){chart_words(r->chart, "%s", rate_cell(&facts->rate).text),
                               facts->false_failover_runs > 0 ? TOO_HIGH_SHADE : 0,
                               .is_verdict = true};
}

/* What a cell says of one kind; without a text if that is unknown. `hits` are those of its own
 * runs. They serve where the verdict has no whole count, as for a part of a variant with one drawn
 * setting, or for runs that never had a leader. */
static struct strip_cell count_runs(const struct board_reading *r, unsigned kind,
                                    const struct caveats *c, unsigned hits)
{
    if (c->runs == 0 || kind == FAILURE_OPEN_GOAL || is_unmeasured(r, kind, c))
        return (struct strip_cell){.text = NULL};
    const uint32_t group = c->run->group;
    if (shows_rates(r, kind))
        return show_rate(r, group);
    const bool is_part = c->runs != r->plan->runs->groups->groups[group].runs;
    const bool lacks_leader = kind == FAILURE_STAYS_DOWN && c->never_led > 0;
    const bool has_verdict = kind < FAILURE_MARK_COUNT && !is_part && !lacks_leader;
    const bool is_goal = kind == FAILURE_MISSED_GOAL;
    const uint64_t count = has_verdict && !is_goal && !is_secondary(kind)
                               ? marks_runs(r->verdict, group, kind)
                               : hits;
    struct strip_cell cell
        = {chart_words(r->chart, "%u", (unsigned) count), .share = (double) count / c->runs};
    if (is_goal && has_verdict)
        cell = judge_goals(r, group, cell);
    if (cell.share == 0 && c->never_led == c->runs) /* a 0 would seem to be good news */
        cell.text = NULL;
    return cell;
}

/* The number of runs that each cell has; 0 if they differ. */
static unsigned common_runs(const struct board_reading *r)
{
    unsigned runs = 0;
    for (const struct caveats *c = r->caveats; c < r->caveats + board_cell_count(r->board); c++) {
        if (runs > 0 && c->runs > 0 && c->runs != runs)
            return 0;
        runs = c->runs > 0 ? c->runs : runs;
    }
    return runs;
}

/* Says which curves have no row, because their runs did not have the problem. */
static const char *with_clean_curves(const struct board_reading *r, const char *gloss,
                                     const struct strip_cell *cells)
{
    const struct board *b = r->board;
    const unsigned length = b->facet_count * b->x_count;
    const char *names = "", *clean = "";
    unsigned count = 0;
    for (unsigned series = 0; series < b->series_count; series++) {
        bool is_known = false, has_problem = false;
        for (unsigned at = series * length; at < (series + 1) * length; at++) {
            is_known |= cells[at].text != NULL;
            clean = cells[at].text != NULL && cells[at].share == 0 ? cells[at].text : clean;
            has_problem |= cells[at].share > 0;
        }
        if (is_known && !has_problem)
            names = chart_words(r->chart, "%s%s%s", names, count++ > 0 ? " and " : "",
                                b->series[series].name);
    }
    if (count > NAMED_MAX)
        names = chart_words(r->chart, "%u other curves", count);
    return count > 0 ? chart_words(r->chart, "%s; %s for %s", gloss, clean, names) : gloss;
}

/* `cells` has one for each cell of the board. */
static void add_problem(const struct board_reading *r, unsigned kind, struct strip_cell *cells)
{
    struct board *b = r->board;
    struct chart *chart = r->chart;
    const unsigned length = b->facet_count * b->x_count, runs = common_runs(r);
    bool counts_runs = false;
    for (unsigned at = 0; at < board_cell_count(b); at++) {
        counts_runs |= cells[at].share > 0 && !cells[at].is_verdict;
        if (cells[at].is_verdict && cells[at].share == UNDECIDED_SHADE)
            chart_caution(chart, "Goals with ?: undecided, or not tested");
    }
    const char *gloss = counts_runs ? board_words(r->chart, kinds[kind].runs) : "verdicts";
    if (runs > 0 && counts_runs)
        gloss = chart_words(chart, "%s, out of %u", gloss, runs);
    gloss = shows_rates(r, kind) ? "estimated; shaded if there are too many"
                                 : with_clean_curves(r, gloss, cells);
    struct strip_problem *problem = &b->strip.problems[b->strip.problem_count++];
    *problem = (struct strip_problem){title_of(kind), gloss, noun_of(chart, kind), kinds[kind].fill,
                                      counts_runs};
    for (unsigned series = 0; series < b->series_count; series++) {
        bool has_problem = false;
        for (unsigned at = series * length; at < (series + 1) * length; at++) {
            has_problem |= cells[at].share > 0;
            if (runs == 0 && cells[at].text != NULL && !cells[at].is_verdict)
                cells[at].text = chart_words(chart, "%s/%u", cells[at].text, r->caveats[at].runs);
        }
        if (has_problem)
            b->strip.rows[b->strip.row_count++]
                = (struct strip_row){problem, series, &cells[(size_t) series * length]};
    }
    if (b->facet_count > b->facet_columns)
        chart_note(chart, "Rows of zeros are left out.");
}

static void add_strip(const struct board_reading *r, const struct run_failures *all)
{
    struct board *b = r->board;
    struct arena *arena = &r->chart->arena;
    const unsigned count = r->plan->runs->count;
    b->strip.problems = arena_array(arena, KIND_COUNT, sizeof *b->strip.problems);
    b->strip.rows
        = arena_array(arena, (size_t) KIND_COUNT * b->series_count, sizeof *b->strip.rows);
    for (unsigned kind = 0; kind < KIND_COUNT; kind++) {
        const struct failure_sum *tallies = tally_up(r, all, kind);
        struct strip_cell *cells = arena_array(arena, board_cell_count(b), sizeof *cells);
        unsigned hits = 0;
        for (unsigned at = 0; at < board_cell_count(b); at++) {
            cells[at] = count_runs(r, kind, &r->caveats[at], tallies[at].hits);
            /* Objectives have notes of their own. */
            hits += cells[at].share > 0 && !(b->is_bare && cells[at].is_verdict);
        }
        if (hits == 0
            || (is_secondary(kind)
                && (!occurs(all, count, kind) || follows_worse(all, count, kind))))
            continue;
        if (b->is_bare)
            tell_instead(r, kind, hits);
        else
            add_problem(r, kind, cells);
    }
}

bool failures_add(const struct board_reading *r)
{
    const struct plot_runs *runs = r->plan->runs;
    const struct run_failures *all = read_failures(r);
    (r->board->has_curves ? add_strip : add_panels)(r, all);
    const bool can_split = runs->contenders->study.kind != STUDY_OF_ELECTION;
    /* The metric `split_brain` also counts a late write. */
    const bool had_some = occurs(all, runs->count, FAILURE_SPLIT_BRAIN)
                          || occurs(all, runs->count, FAILURE_LATE_WRITES);
    return !r->board->omits_runs && can_split && !had_some;
}
