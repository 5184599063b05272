/* The failures of a board. A row says in words how many of its runs had each kind, and its mean
 * size in these runs. Curves have a strip that counts these runs. */
#include <math.h>
#include <string.h>

#include "analysis/compare/answer/marks.h"
#include "analysis/compare/answer/verdict.h"
#include "analysis/compare/winner/defect.h"
#include "analysis/plot/board/reading.h"
#include "analysis/plot/colours.h"

/* Besides the marks of the tables. */
enum { ENDED_EARLY = FAILURE_MARK_COUNT, KIND_COUNT };

/* The noun of a kind's size; "": that is a time; NULL: it has none. */
static const char *const size_nouns[KIND_COUNT] = {
    [FAILURE_SPLIT_BRAIN] = "",        [FAILURE_LATE_WRITES] = "write",
    [FAILURE_DOUBLE_GRANTS] = "grant", [FAILURE_STALE_WRITES] = "write",
    [FAILURE_LOST_WRITES] = "write",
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
        return "Failed tests";
    if (kind == ENDED_EARLY)
        return "Ended early";
    return mark_words[kind].label != NULL ? mark_words[kind].label : mark_words[kind].heading;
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
    struct run_failures failures
        = {.sizes = {
               [FAILURE_VIOLATION] = of[SCORE_BROKEN],
               [FAILURE_SPLIT_BRAIN] = of[SCORE_SPLIT_BRAIN],
               [FAILURE_LATE_WRITES] = of[SCORE_LATE_WRITES],
               [FAILURE_DOUBLE_GRANTS] = of[SCORE_DOUBLE_GRANTS],
               [FAILURE_STALE_WRITES] = fmax(of[SCORE_STALE_WRITES] - in_other_panels, 0),
               [FAILURE_LOST_WRITES] = of[SCORE_LOST_WRITES],
               [FAILURE_STAYS_DOWN] = stays_down,
               [FAILURE_UNSTABLE] = is_down && !stays_down,
               [FAILURE_STORMS] = run->storms,
               [FAILURE_FALSE_FAILOVERS] = of[SCORE_FALSE_FAILOVERS],
               [FAILURE_FLAPPING] = of[SCORE_FLAPPING],
               [ENDED_EARLY] = run->ended_early,
               [FAILURE_MISSED_GOAL] = of[SCORE_FAILED],
           }};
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

static struct phrase size_words(const char *noun, double size, unsigned runs)
{
    const char *mean = runs > 1 ? "mean " : "";
    if (noun == NULL)
        return (struct phrase){""};
    if (*noun == '\0')
        return phrase_format(", %s%s", mean, phrase_seconds(size).text);
    const struct phrase number = phrase_rough(size);
    return phrase_format(", %s%s %s%s", mean, number.text, noun,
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

static bool is_unmeasured(const struct board_reading *r, unsigned kind, const struct caveats *c)
{
    if (kind != FAILURE_LOST_WRITES || !c->unmeasured_losses)
        return false;
    chart_caution(r->chart, "Lost writes were not measured in all variants");
    return true;
}

/* ---- The texts of rows ----------------------------------------------------------------------- */

static struct board_cell cell_of(const struct board_reading *r, unsigned kind, struct failure_sum t,
                                 const struct caveats *caveats)
{
    const unsigned runs = caveats->runs;
    struct board_cell cell
        = {CELL_ABSENT, NAN, NAN, NAN, .text = "", .detail = "", .sign = "", NAN};
    if (runs == 0)
        return cell;
    if (is_unmeasured(r, kind, caveats)) {
        cell.state = CELL_EMPTY;
        cell.text = "lost writes not measured";
        return cell;
    }
    cell.state = CELL_PLAIN;
    cell.runs = runs;
    cell.low = cell.high = cell.value = (double) t.hits / runs;
    if (t.hits == 0)
        return cell;
    const char *noun = kind == FAILURE_MISSED_GOAL ? "a failed test" : noun_of(r->chart, kind);
    const bool is_mean_of_some = size_nouns[kind] != NULL && t.hits > 1 && t.hits < runs;
    cell.text = chart_words(r->chart, "%s in %u of %s%s%s", noun, t.hits,
                            phrase_counted(runs, "run").text,
                            size_words(size_nouns[kind], t.size / t.hits, t.hits).text,
                            is_mean_of_some ? " in those" : "");
    return cell;
}

static void add_panel(const struct board_reading *r, const struct run_failures *all, unsigned kind)
{
    struct board *b = r->board;
    struct arena *arena = &r->chart->arena;
    const unsigned count = board_cell_count(b);
    const struct failure_sum *tallies = tally_up(r, all, kind);
    struct board_cell *cells = arena_array(arena, count, sizeof *cells);
    for (unsigned i = 0; i < count; i++)
        cells[i] = cell_of(r, kind, tallies[i], &r->caveats[i]);
    b->panels[b->panel_count++] = (struct board_panel){title_of(kind), "", .cells = cells,
                                                       .problem = noun_of(r->chart, kind)};
}

static bool occurs(const struct run_failures *all, unsigned count, unsigned kind)
{
    for (unsigned i = 0; i < count; i++)
        if (all[i].sizes[kind] > 0 && !all[i].is_told[kind])
            return true;
    return false;
}

/* The first kind that exactly the same runs had. */
static unsigned first_alike(const struct run_failures *all, unsigned count, unsigned kind)
{
    for (unsigned other = 0; other < kind; other++) {
        unsigned i = 0;
        while (i < count && (all[i].sizes[other] > 0) == (all[i].sizes[kind] > 0))
            i++;
        if (i == count && occurs(all, count, other))
            return other;
    }
    return kind;
}

/* Lost writes and violations are too grave for a sentence in the footer. */
static bool can_be_sentence(unsigned kind)
{
    return kind == FAILURE_LATE_WRITES || kind == FAILURE_STALE_WRITES
           || kind == FAILURE_MISSED_GOAL;
}

/* If a worse failure has exactly the same runs, the footer says so instead. */
static bool tell_in_footer(const struct board_reading *r, const struct run_failures *all,
                           unsigned kind)
{
    const unsigned count = r->plan->runs->count, alike = first_alike(all, count, kind);
    if (alike == kind || !can_be_sentence(kind))
        return false;
    chart_caution(r->chart, chart_words(r->chart, "%s: in the same runs as “%s”", title_of(kind),
                                        title_of(alike)));
    return true;
}

static void add_panels(const struct board_reading *r, const struct run_failures *all)
{
    for (unsigned kind = 0; kind < KIND_COUNT; kind++)
        if (occurs(all, r->plan->runs->count, kind) && !tell_in_footer(r, all, kind))
            add_panel(r, all, kind);
}

/* ---- The strip of curves --------------------------------------------------------------------- */

#define WHITE "#FFFFFF"

static const struct look {
    const char *fill, *ink;
    bool is_minor; /* as in the table, a failure with a worse sign hides it */
} looks[KIND_COUNT] = {
    [FAILURE_VIOLATION] = {"#3D0A14", WHITE, false},
    [FAILURE_SPLIT_BRAIN] = {"#A52A14", WHITE, false},
    [FAILURE_LATE_WRITES] = {"#EE9480", COLOUR_INK, false},
    [FAILURE_DOUBLE_GRANTS] = {"#B8327A", WHITE, false},
    [FAILURE_STALE_WRITES] = {"#EBB0D2", COLOUR_INK, false},
    [FAILURE_LOST_WRITES] = {"#6A2C82", WHITE, false},
    [FAILURE_STAYS_DOWN] = {"#3A4148", WHITE, false},
    [FAILURE_MISSED_GOAL] = {"#4A6491", WHITE, true},
    [FAILURE_OPEN_GOAL] = {"#CBD8EE", COLOUR_INK, true},
    [FAILURE_UNSTABLE] = {"#8A6A1C", WHITE, false},
    [FAILURE_STORMS] = {"#E9A93A", COLOUR_INK, false},
    [FAILURE_FALSE_FAILOVERS] = {"#F6DFAE", COLOUR_INK, true},
    [FAILURE_FLAPPING] = {"#D8CC7A", COLOUR_INK, true},
    [ENDED_EARLY] = {"#AEB6BF", COLOUR_INK, false},
};

/* What a cell says of one kind; without a text if its runs did not have it. `hits` are those of its
 * own runs. They serve where the verdict has no count: for a part of a variant with one drawn
 * setting, for runs that never had a leader, and for the runs that failed any expectation. */
static struct strip_cell count_runs(const struct board_reading *r, unsigned kind,
                                    const struct caveats *c, unsigned hits)
{
    const struct strip_cell none = {.text = NULL};
    if (c->runs == 0 || is_unmeasured(r, kind, c))
        return none;
    const uint32_t group = c->run->group;
    const bool is_part = c->runs != r->plan->runs->groups->groups[group].runs;
    const bool lacks_leader = kind == FAILURE_STAYS_DOWN && c->never_led > 0;
    uint64_t count = hits;
    if (kind < FAILURE_MARK_COUNT && !is_part && !lacks_leader)
        count = marks_runs(r->verdict, group, kind);
    if (count == 0)
        return none;
    if (looks[kind].is_minor && !marks_have_sign(r->verdict, group, mark_words[kind].sign)) {
        if (!r->board->is_bare)
            chart_note(r->chart, "In the strip, a worse problem hides lesser ones.");
        return none;
    }
    /* An objective is about all runs together, so no number of runs has missed it. */
    if (kind == FAILURE_OPEN_GOAL || (kind == FAILURE_MISSED_GOAL && hits == 0))
        return (struct strip_cell){kind == FAILURE_OPEN_GOAL ? "?" : "×", .share = 1,
                                   .is_verdict = true};
    count = kind == FAILURE_MISSED_GOAL ? hits : count;
    return (struct strip_cell){chart_words(r->chart, "%u", (unsigned) count),
                               .share = (double) count / c->runs};
}

static struct strip_row *add_row(const struct board_reading *r, unsigned series)
{
    struct board *b = r->board;
    struct strip_row *row = &b->strip.rows[b->strip.row_count++];
    row->series = series;
    row->cells
        = arena_array(&r->chart->arena, (size_t) b->facet_count * b->x_count, sizeof *row->cells);
    return row;
}

/* The cell at this place in the first row from `first` on in which it shows no problem yet. */
static struct strip_cell *free_cell(const struct board_reading *r, struct strip_row *first,
                                    unsigned place)
{
    const struct board_strip *strip = &r->board->strip;
    for (struct strip_row *row = first; row < strip->rows + strip->row_count; row++)
        if (row->cells[place].problem == NULL)
            return &row->cells[place];
    return &add_row(r, first->series)->cells[place];
}

/* For each problem of the strip, `found` has a cell for each one of the board. */
static void add_series(const struct board_reading *r, unsigned series,
                       struct strip_cell *const *found)
{
    struct board *b = r->board;
    const unsigned length = b->facet_count * b->x_count, start = series * length;
    struct strip_row *first = add_row(r, series);
    bool has_problem = false;
    for (unsigned i = 0; i < length; i++) {
        if (r->caveats[start + i].runs > 0)
            first->cells[i].text = "0";
        for (unsigned k = 0; k < b->strip.problem_count; k++)
            if (found[k][start + i].text != NULL) {
                has_problem = true;
                *free_cell(r, first, i) = found[k][start + i];
            }
    }
    if (!has_problem && !b->has_answer && b->series_count > BOARD_ENDS_MAX)
        b->strip.row_count--;
}

/* Bare curves have marks for split brain and objectives. The footer has the other grave kinds. */
static void tell_instead(const struct board_reading *r, unsigned kind,
                         const struct strip_cell *cells)
{
    unsigned points = 0, hits = 0;
    if (kind == FAILURE_SPLIT_BRAIN || looks[kind].is_minor)
        return;
    for (unsigned at = 0; at < board_cell_count(r->board); at++) {
        points += r->caveats[at].runs > 0;
        hits += cells[at].text != NULL;
    }
    chart_caution(r->chart,
                  chart_words(r->chart, "%u of %s had %s", hits,
                              phrase_counted(points, "point").text, noun_of(r->chart, kind)));
}

static void add_strip(const struct board_reading *r, const struct run_failures *all)
{
    struct board *b = r->board;
    struct board_strip *strip = &b->strip;
    struct arena *arena = &r->chart->arena;
    struct strip_cell *found[KIND_COUNT];
    strip->problems = arena_array(arena, KIND_COUNT, sizeof *strip->problems);
    strip->rows = arena_array(arena, (size_t) KIND_COUNT * b->series_count, sizeof *strip->rows);
    for (unsigned kind = 0; kind < KIND_COUNT; kind++) {
        const struct failure_sum *tallies = tally_up(r, all, kind);
        struct strip_problem *problem = &strip->problems[strip->problem_count];
        struct strip_cell *cells = arena_array(arena, board_cell_count(b), sizeof *cells);
        bool has_runs = false;
        for (unsigned at = 0; at < board_cell_count(b); at++) {
            cells[at] = count_runs(r, kind, &r->caveats[at], tallies[at].hits);
            cells[at].problem = problem;
            has_runs |= cells[at].text != NULL;
        }
        if (!has_runs || (kind != FAILURE_MISSED_GOAL && tell_in_footer(r, all, kind)))
            continue;
        if (b->is_bare) {
            tell_instead(r, kind, cells);
            continue;
        }
        *problem
            = (struct strip_problem){noun_of(r->chart, kind), looks[kind].fill, looks[kind].ink};
        found[strip->problem_count++] = cells;
    }
    for (unsigned i = 0; i < b->series_count && (strip->problem_count > 0 || b->has_answer); i++)
        add_series(r, i, found);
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
