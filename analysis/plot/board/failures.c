/* The panels of failures: the share of the runs that had one, and its mean size in these runs. */
#include <math.h>
#include <string.h>

#include "analysis/compare/answer/marks.h"
#include "analysis/compare/winner/defect.h"
#include "analysis/plot/board/reading.h"

#define Z_95 1.959964

/* Besides the marks of the tables. */
enum { ENDED_EARLY = FAILURE_MARK_COUNT, FAILED_TEST, KIND_COUNT };

static const struct kind {
    const char *gloss;
    const char *noun;  /* of its size; "": that is a time; NULL: it has none */
    const char *title; /* NULL: that of its mark */
} kinds[KIND_COUNT] = {
    [FAILURE_VIOLATION] = {.gloss = "runs that violated an invariant"},
    [FAILURE_SPLIT_BRAIN] = {"runs in which two leaders could commit", .noun = ""},
    [FAILURE_LATE_WRITES] = {"runs in which a replaced leader wrote", .noun = "write"},
    [FAILURE_DOUBLE_GRANTS] = {"runs in which two clients held the lock", .noun = "grant"},
    [FAILURE_STALE_WRITES]
    = {"runs with a stale write, not counting late or lost ones", .noun = "write"},
    [FAILURE_LOST_WRITES] = {"runs that lost an acknowledged write", .noun = "write"},
    [FAILURE_STAYS_DOWN] = {.gloss = "runs that never elect or never recover"},
    [FAILURE_UNSTABLE] = {.gloss = "runs in which outages keep returning"},
    [FAILURE_STORMS] = {.gloss = "runs with 10+ rounds in a row"},
    [ENDED_EARLY] = {"runs that gave no values", .title = "Ended early"},
    [FAILED_TEST] = {"runs that failed an expectation", .title = "Failed tests"},
};
_Static_assert(KIND_COUNT + PLOT_METRICS_MAX + 3 <= BOARD_PANELS_MAX, "each kind has its panel");

struct run_failures {
    double sizes[KIND_COUNT]; /* 0: the run did not have it */
    /* Another panel tells of it. So it needs no panel, but counts if other runs need one. */
    bool is_told[KIND_COUNT];
};

static const char *title_of(unsigned kind)
{
    return kinds[kind].title != NULL ? kinds[kind].title : mark_words[kind].label;
}

/* Those that no other panel tells of are the ones that marks_runs() counts. */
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
               [ENDED_EARLY] = run->ended_early,
               [FAILED_TEST] = of[SCORE_FAILED],
           }};
    failures.is_told[FAILURE_UNSTABLE] = group->sums.storms.runs > 0;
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

static const char *size_words(struct chart *chart, const struct kind *kind, const char *bound,
                              double size)
{
    if (kind->noun == NULL)
        return "";
    if (*kind->noun == '\0')
        return chart_words(chart, "for %s%s", bound, phrase_seconds(size).text);
    const struct phrase number = phrase_rough(size);
    return chart_words(chart, "%s%s %s%s", bound, number.text, kind->noun,
                       strcmp(number.text, "1") == 0 ? "" : "s");
}

struct tally {
    unsigned hits;
    double size;
};

/* An end of Wilson's score interval: the lower one for a negative z. */
static double wilson_end(double hits, double runs, double z)
{
    const double spread = z * sqrt(hits * (runs - hits) / runs + z * z / 4);
    return fmin((hits + z * z / 2 + spread) / (runs + z * z), 1);
}

static struct board_cell cell_of(const struct board_reading *r, unsigned kind, struct tally t,
                                 const struct caveats *caveats)
{
    const unsigned runs = caveats->runs;
    struct board_cell cell
        = {CELL_ABSENT, NAN, NAN, NAN, .text = "none", .detail = "", .sign = "", NAN};
    if (runs == 0)
        return cell;
    if (kind == FAILURE_LOST_WRITES && caveats->unmeasured_losses) {
        chart_caution(r->chart, "Lost writes were not measured in all variants");
        cell.state = CELL_EMPTY;
        cell.text = "not measured";
        return cell;
    }
    cell.state = CELL_PLAIN;
    cell.value = (double) t.hits / runs;
    /* A band would make a failure that never occurred look as if it had. */
    const bool has_band = runs > 1 && t.hits > 0;
    cell.low = has_band ? wilson_end(t.hits, runs, -Z_95) : cell.value;
    cell.high = has_band ? wilson_end(t.hits, runs, Z_95) : cell.value;
    if (t.hits == 0)
        return cell;
    cell.text = t.hits == runs ? "all runs" : chart_words(r->chart, "%u of %u", t.hits, runs);
    return cell;
}

/* A curve has one text for the sizes at all its points. A row is a curve with one point. */
static const char *sizes_along(struct chart *chart, const struct kind *kind,
                               const struct tally *points, unsigned count)
{
    double least = INFINITY, most = 0;
    for (const struct tally *t = points; t < points + count; t++)
        if (t->hits > 0) {
            least = fmin(least, t->size / t->hits);
            most = fmax(most, t->size / t->hits);
        }
    const char *largest = size_words(chart, kind, "", most);
    const bool are_alike = strcmp(size_words(chart, kind, "", least), largest) == 0;
    return are_alike ? largest : size_words(chart, kind, UP_TO, most);
}

static const char *gloss_of(struct chart *chart, unsigned kind)
{
    char words[WORDING_TEXT_MAX];
    return chart_words(chart, "%s", wording_text(words, &chart->wording, kinds[kind].gloss));
}

static void add_panel(const struct board_reading *r, const struct run_failures *all, unsigned kind)
{
    struct board *b = r->board;
    struct arena *arena = &r->chart->arena;
    const unsigned count = board_cell_count(b);
    struct tally *tallies = arena_array(arena, count, sizeof *tallies);
    struct board_cell *cells = arena_array(arena, count, sizeof *cells);
    for (unsigned i = 0; i < r->plan->runs->count; i++)
        if (all[i].sizes[kind] > 0) {
            tallies[r->places[i]].hits++;
            tallies[r->places[i]].size += all[i].sizes[kind];
        }
    for (unsigned i = 0; i < count; i++) {
        const struct tally *curve = &tallies[i - i % b->x_count];
        cells[i] = cell_of(r, kind, tallies[i], &r->caveats[i]);
        if (cells[i].value > 0)
            cells[i].detail = sizes_along(r->chart, &kinds[kind], curve, b->x_count);
    }
    b->panels[b->panel_count++]
        = (struct board_panel){title_of(kind), gloss_of(r->chart, kind), .cells = cells};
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
    return kind == FAILURE_LATE_WRITES || kind == FAILURE_STALE_WRITES || kind == FAILED_TEST;
}

bool failures_add(const struct board_reading *r)
{
    const struct plot_runs *runs = r->plan->runs;
    const struct run_failures *all = read_failures(r);
    for (unsigned kind = 0; kind < KIND_COUNT; kind++) {
        if (!occurs(all, runs->count, kind))
            continue;
        const unsigned alike = first_alike(all, runs->count, kind);
        if (alike == kind || !can_be_sentence(kind))
            add_panel(r, all, kind);
        else
            chart_caution(r->chart, chart_words(r->chart, "%s: in the same runs as “%s”",
                                                title_of(kind), title_of(alike)));
    }
    const bool can_split = runs->contenders->study.kind != STUDY_OF_ELECTION;
    /* The metric `split_brain` also counts a late write. */
    const bool had_some = occurs(all, runs->count, FAILURE_SPLIT_BRAIN)
                          || occurs(all, runs->count, FAILURE_LATE_WRITES);
    return !r->board->omits_runs && can_split && !had_some;
}
