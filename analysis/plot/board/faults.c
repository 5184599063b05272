/* The blocks of rows for faults: those of --each-fault, or the downtime by the fault behind each
 * outage. */
#include <math.h>
#include <string.h>

#include "analysis/plot/board/reading.h"
#include "analysis/plot/legend.h"
#include "analysis/plot/setup.h"
#include "analysis/runner/scenario_text/model.h"
#include "analysis/runner/stored_text.h"
#include "analysis/store/read/events.h"
#include "analysis/store/read/metrics.h"

#define FAULTS_MAX 8u
#define SPLIT_ROWS_MAX 48u
#define ROUNDING 1e-6         /* in s; a smaller rest is none */
#define HITS_COLOUR "#C3CAD2" /* a hit is no problem, so it is grey */
#define SMALL_PART 0.05       /* of the downtime and of the runs; a lesser rest gets no block */
#define DIFFERENCE 1.5 /* with a smaller ratio of their downtimes, faults would get equal blocks */

/* Entries of `faults:` with the same words are one cause. Then come the outages that no fault
 * began, and all other downtime. */
enum { CAUSE_NONE = FAULTS_MAX, CAUSE_REST, CAUSE_COUNT };

struct causes {
    const char *words[CAUSE_COUNT]; /* NULL: there is no such cause */
    unsigned of_entry[FAULTS_MAX];
    unsigned entry_count, fault_count; /* 0: the variants have no common faults */
    unsigned list[CAUSE_COUNT], count; /* the causes that have words */
    struct run_value *times;           /* for each of the plan's runs, those of all causes */
};

/* ---- Reading --------------------------------------------------------------------------------- */

/* Clears the words in which this scenario differs from the earlier ones. */
static void keep_common(struct arena *arena, const struct scenario *s, bool is_first,
                        const char *words[FAULTS_MAX][2])
{
    for (uint32_t i = 0; i < s->fault_count; i++)
        for (unsigned with_times = 0; with_times < 2; with_times++) {
            const char *own
                = setup_with_dashes(arena, model_fault_briefly(arena, s, i, with_times));
            const char **common = &words[i][with_times];
            if (s->faults[i].name != NULL)
                own = arena_format(arena, "%s: %s", s->faults[i].name, own);
            *common = is_first || (*common != NULL && strcmp(*common, own) == 0) ? own : NULL;
        }
}

static void name_causes(const char *words[FAULTS_MAX][2], struct causes *c)
{
    for (unsigned i = 0; i < c->entry_count; i++) {
        const char *own = words[i][1] != NULL ? words[i][1] : words[i][0];
        if (own == NULL) {
            c->fault_count = 0;
            return;
        }
        unsigned cause = 0;
        while (cause < c->fault_count && strcmp(c->words[cause], own) != 0)
            cause++;
        c->words[cause] = own;
        c->of_entry[i] = cause;
        c->fault_count += cause == c->fault_count;
    }
}

/* Loss and delay cause outages only through timeouts, which `outage` attributes to no fault. So a
 * scenario with such a fault has no causes; nor has one whose seeds draw settings. */
static bool read_causes(const struct board_reading *r, struct causes *c)
{
    const struct plot_runs *runs = r->plan->runs;
    const char *words[FAULTS_MAX][2] = {{NULL}};
    struct stored_scenario stored = {0};
    bool good = true, is_common = true;
    for (unsigned at = 0; is_common && at < board_cell_count(r->board); at++) {
        const struct plot_run *run = r->caveats[at].run;
        if (run == NULL)
            continue;
        good = stored_text_rebuild(r->database, run->id, (struct rebuilding){0}, &stored,
                                   r->failure);
        struct scenario *s = good ? stored.scenario : NULL;
        const bool is_known = s != NULL && !runs->groups->groups[run->group].drawn;
        const uint32_t count = is_known ? s->fault_count : 0;
        const bool is_alike = c->entry_count == 0 || c->entry_count == count;
        is_common = count > 0 && count <= FAULTS_MAX && is_alike;
        if (!is_common)
            break;
        for (uint32_t i = 0; i < s->fault_count; i++)
            is_common &= !model_fault_has_value(fault_kinds[s->faults[i].kind]);
        s->wording = runs->groups->wording;
        keep_common(&r->chart->arena, s, c->entry_count == 0, words);
        c->entry_count = s->fault_count;
    }
    stored_scenario_free(&stored);
    if (is_common)
        name_causes(words, c);
    return good;
}

/* NULL: the run is not on the board. */
static struct run_value *times_of(const struct board_reading *r, const struct causes *c, int64_t id)
{
    const struct plot_runs *runs = r->plan->runs;
    const struct plot_run *run = caveats_complete_run(runs, id);
    if (run == NULL || r->places[run - runs->runs] == GROUP_NONE)
        return NULL;
    return &c->times[(run - runs->runs) * CAUSE_COUNT];
}

static bool read_times(const struct board_reading *r, struct causes *c)
{
    struct stored_downtime row;
    struct selection rows = select_downtimes(r->database, &row, r->failure);
    c->times = arena_array(&r->chart->arena, (size_t) r->plan->runs->count * CAUSE_COUNT,
                           sizeof *c->times);
    while (selection_next(&rows)) {
        struct run_value *times = times_of(r, c, row.run);
        if (times == NULL)
            continue;
        if (row.entry == ENTRY_UNKNOWN)
            c->fault_count = 0;
        unsigned cause = row.entry == ENTRY_NONE ? CAUSE_NONE : CAUSE_REST;
        if (row.entry >= 0 && row.entry < c->entry_count)
            cause = c->of_entry[row.entry];
        struct run_value *time = &times[cause];
        *time = (struct run_value){time->value + row.length, .run = row.run,
                                   .open = time->open || row.open};
    }
    return selection_close(&rows);
}

/* A stall that deposes no leader has no row in `outage`, so the rest comes from the total. */
static bool read_rest(const struct board_reading *r, struct causes *c)
{
    struct stored_value total;
    struct selection rows = select_values(r->database, "downtime.total", &total, r->failure);
    while (selection_next(&rows)) {
        struct run_value *times = times_of(r, c, total.run);
        if (times == NULL)
            continue;
        for (unsigned cause = 0; cause < CAUSE_REST; cause++)
            total.value -= times[cause].value;
        times[CAUSE_REST].run = total.run;
        times[CAUSE_REST].value = total.value > ROUNDING ? total.value : 0;
    }
    return selection_close(&rows);
}

/* ---- Cells ----------------------------------------------------------------------------------- */

/* Fills `hits`, which has room for the cell's runs. Returns their number. */
static unsigned find_hits(const struct board_reading *r, const struct causes *c, unsigned cause,
                          unsigned at, struct run_value *hits)
{
    unsigned count = 0;
    for (size_t i = 0; i < r->plan->runs->count; i++)
        if (r->places[i] == at && c->times[i * CAUSE_COUNT + cause].value > 0)
            hits[count++] = c->times[i * CAUSE_COUNT + cause];
    return count;
}

static unsigned complete_runs(const struct board_reading *r, unsigned at)
{
    return r->caveats[at].runs - r->caveats[at].ended_early;
}

static struct board_cell cell_of(const struct board_reading *r, const struct causes *c,
                                 unsigned cause, unsigned at, struct run_value *hits)
{
    struct board_cell cell = absent_cell;
    if (!cell_has_value(&r->board->panels->cells[at]))
        return cell;
    const unsigned count = find_hits(r, c, cause, at, hits);
    if (count == 0) {
        cell.state = CELL_EMPTY;
        cell.text = "no outage";
        return cell;
    }
    double sum = 0;
    bool is_open = false;
    for (unsigned i = 0; i < count; i++) {
        sum += hits[i].value;
        is_open |= hits[i].open;
    }
    is_open &= r->board->panels->cells[at].is_bound; /* a bound of a part is one of the whole */
    cell.state = CELL_VALUE;
    cell.low = cell.high = cell.value = sum / count;
    cell.runs = count;
    cell.is_bound = is_open;
    double longest = 0;
    for (unsigned i = 0; i < board_cell_count(r->board); i++)
        longest = fmax(longest, r->board->panels->cells[i].value);
    cell.text = chart_words(r->chart, "%s", measure_time(cell.value, is_open, longest).text);
    measure_take_dots(r, hits, count, &cell);
    return cell;
}

/* A split board repeats all its blocks in `each` parts: the whole runs, and then each cause. */
struct origin {
    unsigned at, part; /* the cell before the split, and the part of this one */
};

static struct origin origin_of(const struct board *b, size_t cell, size_t each)
{
    const size_t facets = b->facet_count, series = cell / facets / each;
    return (struct origin){(unsigned) (series * facets + cell % facets),
                           (unsigned) (cell / facets % each)};
}

/* A panel for the share of the runs in which a cause began an outage. Of its `each` parts, the last
 * `count` are those of the causes. It explains a low downtime only if a cause did so in some runs,
 * and not in others; otherwise it has no cells. */
static struct board_panel find_shares(const struct board_reading *r, unsigned count, unsigned each,
                                      struct run_value *hits)
{
    const struct board *b = r->board;
    const size_t size = (size_t) board_cell_count(b) * each;
    struct board_cell *cells = arena_array(&r->chart->arena, size, sizeof *cells);
    bool has_hit = false, has_missed = false;
    for (size_t i = 0; i < size; i++) {
        const struct origin from = origin_of(b, i, each);
        cells[i] = absent_cell;
        if (from.part >= each - count && cell_has_value(&b->panels->cells[from.at])) {
            const unsigned cause = r->causes->list[from.part - (each - count)];
            cells[i] = share_cell(r->chart, find_hits(r, r->causes, cause, from.at, hits),
                                  complete_runs(r, from.at));
        }
        has_hit |= cells[i].value > 0;
        has_missed |= cells[i].value < 1;
    }
    return (struct board_panel){"Affected runs", "with an outage from the fault",
                                .cells = has_hit && has_missed ? cells : NULL,
                                .problem = "an outage from the fault", .fill = HITS_COLOUR};
}

/* ---- Blocks ---------------------------------------------------------------------------------- */

static const char *heading_of(struct chart *chart, const char *facet, const char *words)
{
    return *facet != '\0' ? chart_words(chart, "%s: %s", facet, words)
                          : setup_capitalised(&chart->arena, words);
}

/* The blocks of the whole runs are followed by those of each cause. */
static void add_blocks(struct board_reading *r, const struct causes *c, struct run_value *hits)
{
    struct board *b = r->board;
    struct arena *arena = &r->chart->arena;
    const size_t each = c->count + 1, size = board_cell_count(b) * each;
    struct caveats *caveats = arena_array(arena, size, sizeof *caveats);
    for (struct board_panel *p = b->panels; p < b->panels + b->panel_count; p++) {
        struct board_cell *cells = arena_array(arena, size, sizeof *cells);
        for (size_t i = 0; i < size; i++) {
            const struct origin from = origin_of(b, i, each);
            cells[i] = from.part == 0 ? p->cells[from.at] : absent_cell;
            if (from.part > 0 && p == b->panels)
                cells[i] = cell_of(r, c, c->list[from.part - 1], from.at, hits);
            caveats[i] = r->caveats[from.at];
        }
        p->cells = cells;
    }
    struct board_facet *facets = arena_array(arena, b->facet_count * each, sizeof *facets);
    for (size_t i = 0; i < b->facet_count * each; i++) {
        const struct origin from = origin_of(b, i, each);
        const char *words = from.part == 0 ? "whole run" : c->words[c->list[from.part - 1]];
        facets[i] = b->facets[from.at];
        facets[i].heading = heading_of(r->chart, facets[i].heading, words);
    }
    b->facets = facets;
    b->facet_count *= c->count + 1;
    r->caveats = caveats;
    r->places = NULL; /* a run is now in several cells */
}

/* Whether the cause has more than a small part of some row's downtime, or of its runs. */
static bool matters(const struct board_reading *r, const struct causes *c, unsigned cause)
{
    for (unsigned at = 0; at < board_cell_count(r->board); at++) {
        double own = 0, all = 0, hits = 0;
        for (size_t run = 0; run < r->plan->runs->count; run++) {
            const struct run_value *times = &c->times[run * CAUSE_COUNT];
            if (r->places[run] != at)
                continue;
            own += times[cause].value;
            hits += times[cause].value > 0;
            for (unsigned i = 0; i < CAUSE_COUNT; i++)
                all += times[i].value;
        }
        if (own > SMALL_PART * all || hits > SMALL_PART * complete_runs(r, at))
            return true;
    }
    return false;
}

bool faults_read(struct board_reading *r)
{
    struct causes *c = arena_array(&r->chart->arena, 1, sizeof *c);
    r->causes = c;
    if (r->board->has_curves || r->plan->metric_count > 0 || r->request->overlay != NULL)
        return true;
    if (!read_causes(r, c) || (c->fault_count > 0 && !(read_times(r, c) && read_rest(r, c))))
        return false;
    if (c->fault_count > 0 && matters(r, c, CAUSE_NONE))
        c->words[CAUSE_NONE] = "the other outages, as when a fault ends";
    if (c->fault_count > 0 && matters(r, c, CAUSE_REST))
        c->words[CAUSE_REST] = "stalls and random faults";
    for (unsigned cause = 0; cause < CAUSE_COUNT; cause++)
        if (c->words[cause] != NULL)
            c->list[c->count++] = cause;
    return true;
}

static bool begins_with_downtime(const struct board *b)
{
    return b->panel_count > 0 && b->panels->metric != NULL
           && strcmp(b->panels->metric->name, "downtime.total") == 0;
}

/* By the means that the blocks would show. */
static bool differ(const struct board_reading *r, const struct causes *c)
{
    for (unsigned at = 0; at < board_cell_count(r->board); at++) {
        double least = INFINITY, most = 0;
        for (unsigned i = 0; i < c->count; i++) {
            double sum = 0, hits = 0;
            for (size_t run = 0; run < r->plan->runs->count; run++) {
                const double time
                    = r->places[run] == at ? c->times[run * CAUSE_COUNT + c->list[i]].value : 0;
                sum += time;
                hits += time > 0;
            }
            const double mean = sum / fmax(hits, 1);
            least = i < c->fault_count ? fmin(least, mean) : least;
            most = fmax(most, mean);
        }
        if (most > DIFFERENCE * least)
            return true;
    }
    return false;
}

bool faults_have_blocks(const struct board_reading *r)
{
    return r->causes->fault_count > 1 && begins_with_downtime(r->board)
           && board_cell_count(r->board) * (r->causes->count + 1) <= SPLIT_ROWS_MAX
           && differ(r, r->causes);
}

void faults_split(struct board_reading *r)
{
    const struct causes *c = r->causes;
    struct run_value *hits = arena_array(&r->chart->arena, r->plan->runs->count, sizeof *hits);
    struct board_panel shares = {.cells = NULL};
    if (faults_have_blocks(r)) {
        shares = find_shares(r, c->count, c->count + 1, hits);
        add_blocks(r, c, hits);
        if (shares.cells != NULL)
            chart_note(r->chart, "The mean of a fault is that of its affected runs.");
    } else if (c->fault_count == 1 && begins_with_downtime(r->board)) {
        shares = find_shares(r, 1, 1, hits);
    }
    if (shares.cells == NULL)
        return;
    /* It belongs beside the downtime, also if further panels find no room there. */
    struct board_panel *panels = r->board->panels;
    memmove(panels + 2, panels + 1, (r->board->panel_count++ - 1) * sizeof *panels);
    panels[1] = shares;
}

/* ---- The blocks of --each-fault -------------------------------------------------------------- */

bool faults_describe_blocks(const struct board_reading *r)
{
    struct board *b = r->board;
    struct arena *arena = &r->chart->arena;
    const struct factors *f = &r->plan->factors;
    if (b->has_curves || !r->plan->runs->contenders->are_lone_failures
        || factors_count(f, FACTOR_PANEL) != 1
        || strcmp(factors_first(f, FACTOR_PANEL)->key, FACTOR_FAULT) != 0)
        return true;
    const char **words = (const char **) arena_array(arena, b->facet_count, sizeof *words);
    bool *is_named = arena_array(arena, b->facet_count, sizeof *is_named);
    struct stored_scenario stored = {0};
    bool good = true, are_known = true;
    for (unsigned at = 0; are_known && at < board_cell_count(b); at++) {
        const unsigned facet = at % b->facet_count;
        if (r->caveats[at].runs == 0)
            continue;
        good = stored_text_rebuild(r->database, r->caveats[at].run->id, (struct rebuilding){0},
                                   &stored, r->failure);
        are_known = good && stored.scenario != NULL && stored.scenario->fault_count > 0;
        if (!are_known)
            break;
        stored.scenario->wording = r->plan->runs->groups->wording;
        const char *own = setup_with_dashes(arena, model_brief(arena, stored.scenario).schedule);
        are_known = words[facet] == NULL || strcmp(words[facet], own) == 0;
        words[facet] = own;
        is_named[facet] = stored.scenario->faults->name != NULL;
    }
    stored_scenario_free(&stored);
    b->describes_faults = are_known;
    for (unsigned i = 0; are_known && i < b->facet_count; i++) {
        if (words[i] == NULL)
            continue;
        /* Two failures can differ only in their times, which the words leave out. */
        const char *name = factors_level_name(f, FACTOR_PANEL, i, arena);
        bool keeps_name = is_named[i] || names_has_label(r->chart, name);
        for (unsigned other = 0; other < b->facet_count; other++)
            keeps_name |= other != i && words[other] != NULL && strcmp(words[other], words[i]) == 0;
        if (keeps_name)
            b->facets[i].remark = words[i];
        else
            b->facets[i].heading = setup_capitalised(arena, words[i]);
    }
    return good;
}
