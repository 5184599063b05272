/* The report's tables that compare the variants. */
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "analysis/compare/winner/defect.h"
#include "analysis/record/labels.h"
#include "analysis/report/report.h"
#include "analysis/statistics/estimate.h"

/* The metrics by which the report compares variants. */
enum column_part { PART_DOWNTIME, PART_ELECTIONS, PART_PROBLEMS }; /* a table each */

struct column {
    const char *metric;
    enum column_part part;
    bool is_ranked; /* false: it can fall when the problem grows, so it is neither best nor worst */
};

#define COLUMN_COUNT 18u

struct column_tables {
    struct table of[COLUMN_COUNT];
    bool replaced[COLUMN_COUNT];     /* by a better metric that the runs have */
    const struct problems *problems; /* of each variant; borrowed */
    const struct entrant *entrants;  /* the answer's */
    const bool *stars[COLUMN_COUNT];
    uint32_t *places;   /* of each shown variant among all, as in `entrants` and `stars` */
    uint64_t *untested; /* the runs of each variant that skipped something; in the report's arena */
    double usual_untested; /* the lowest share of such runs in any variant */
};

/* Why a variant's value looks better than the truth. */
enum bias { BIAS_NONE, BIAS_SPLIT_BRAIN, BIAS_OPEN_OUTAGE, BIAS_UNTESTED };

#define UNTESTED_SLACK 0.05 /* a variant with a few more untested runs is still comparable */

/* The most important come first. */
static const struct column columns[COLUMN_COUNT] = {
    {"safety_violations", PART_PROBLEMS, true},
    {"effective_split_brain_time", PART_PROBLEMS, true},
    {"lost_writes", PART_PROBLEMS, true},
    {"stale_writes", PART_PROBLEMS, true},
    {"lost_time", PART_DOWNTIME, true},
    {"availability", PART_DOWNTIME, true},
    {"downtime.p99", PART_DOWNTIME, true},
    {"downtime.mean", PART_DOWNTIME, false},
    {"startup_time", PART_DOWNTIME, false},
    {"elections_per_hour", PART_ELECTIONS, true},
    {"leader_changes", PART_ELECTIONS, true},
    {"false_failovers", PART_ELECTIONS, true},
    {"split_votes", PART_ELECTIONS, true},
    {"reelection_time.p99", PART_ELECTIONS, true},
    {"election_time.p99", PART_ELECTIONS, true},
    {"leader_overlap_time", PART_PROBLEMS, true},
    {"messages_per_second", PART_PROBLEMS, true},
    {"messages_per_reelection", PART_PROBLEMS, true},
};

/* Replaces the metric by the problem, so that the table agrees with the sentences. */
static void leave_out_handovers(struct report *r, struct table *t)
{
    for (size_t i = 0; i < t->count; i++) {
        struct table_row *row = &t->rows[i];
        for (size_t k = 0; k < row->count; k++)
            row->values[k].value = report_writer_time(r, row->values[k].run);
        table_row_measure(row, t->metric, t->z);
        row->estimate = row->measurement.estimate.value;
        row->low = row->measurement.estimate.low;
        row->high = row->measurement.estimate.high;
    }
}

/* Without a workload, `stale_writes` is 0 even during split brain. The table then has no value. */
static bool leave_out_unwritten(struct report *r, const struct run_groups *groups,
                                struct table *stale)
{
    static const char name[] = "client_availability";
    struct table served = {0};
    const bool good = table_read(r->database, &metric_infos[metric_find(name, strlen(name))],
                                 groups, &served, r->failure);
    for (size_t i = 0; good && i < stale->count; i++)
        if (served.rows[i].count == 0 && stale->rows[i].estimate == 0)
            stale->rows[i].count = 0;
    table_free(&served);
    return good;
}

static void count_untested(struct report *r, struct column_tables *tables)
{
    const struct run_groups *groups = &r->groups;
    const struct plot_runs *runs = &r->shown_source->runs;
    tables->untested = arena_array(&r->arena, groups->count, sizeof *tables->untested);
    for (unsigned i = 0; i < runs->count; i++)
        tables->untested[runs->runs[i].group] += runs->runs[i].untested;
    tables->usual_untested = 1;
    for (uint32_t i = 0; i < groups->count; i++)
        tables->usual_untested = fmin(
            tables->usual_untested, (double) tables->untested[i] / (double) groups->groups[i].runs);
}

static uint32_t *find_places(struct report *r)
{
    uint32_t *places = arena_array(&r->arena, r->groups.count, sizeof *places);
    const struct run_groups *all = &r->answer->ends.complete;
    for (uint32_t i = 0; i < r->groups.count; i++)
        for (uint32_t place = 0; place < all->count; place++)
            if (strcmp(all->groups[place].name, r->groups.groups[i].name) == 0)
                places[i] = place;
    return places;
}

static bool read_column(struct report *r, const struct run_groups *groups, size_t column,
                        struct table *t)
{
    const char *name = columns[column].metric;
    if (!table_read(r->database, &metric_infos[metric_find(name, strlen(name))], groups, t,
                    r->failure))
        return false;
    if (strcmp(name, "effective_split_brain_time") == 0)
        leave_out_handovers(r, t);
    return strcmp(name, "stale_writes") != 0 || leave_out_unwritten(r, groups, t);
}

/* Rivals that the page leaves out compete, too. */
static bool read_stars(struct report *r, struct column_tables *tables, size_t column)
{
    struct table whole = {0};
    const bool shows_all = r->shown == NULL;
    const bool good = shows_all || read_column(r, &r->answer->ends.complete, column, &whole);
    if (good)
        tables->stars[column]
            = answer_stars(&r->arena, r->answer, shows_all ? &tables->of[column] : &whole);
    table_free(&whole);
    return good;
}

/* False: the report has failed. Free the tables in any case. */
static bool columns_read(struct report *r, struct column_tables *tables)
{
    *tables = (struct column_tables){
        .problems = r->problems, .entrants = r->answer->entrants, .places = find_places(r)};
    struct early_ends ends;
    count_untested(r, tables);
    bool good = early_ends_read(r->database, &r->groups, &r->arena, &ends, r->failure);
    for (size_t i = 0; good && i < COLUMN_COUNT; i++) {
        good = read_column(r, &ends.complete, i, &tables->of[i]);
        if (good)
            good = read_stars(r, tables, i);
        if (good)
            table_set_intervals(&tables->of[i], r->view.interval);
        /* It includes the start, so it only stands in for the column before it, in older runs. */
        if (good && strcmp(columns[i].metric, "election_time.p99") == 0) {
            tables->replaced[i] = table_is_stored(&tables->of[i - 1]);
            tables->replaced[i - 1] = !tables->replaced[i];
        }
    }
    /* The table of elections by cause replaces these. */
    const bool mixes = election_causes_mix(&r->causes);
    for (size_t i = 0; good && mixes && i < COLUMN_COUNT; i++)
        tables->replaced[i] |= metric_mixes_elections(tables->of[i].metric);
    return good;
}

/* The heading of a column, from the table of words. */
static struct phrase columns_label(const struct column_tables *tables, size_t column)
{
    const bool omits_handovers = strcmp(columns[column].metric, "effective_split_brain_time") == 0;
    return omits_handovers ? phrase_format("split-brain time")
                           : label_of_metric(tables->of[column].metric);
}

static bool has_open_outage(const struct column_tables *tables, size_t column, size_t variant)
{
    const struct table_row *row = &tables->of[column].rows[variant];
    return row->at_least || (columns[column].part == PART_DOWNTIME && row->censored > 0);
}

static enum bias columns_bias(const struct column_tables *tables, size_t column, size_t variant)
{
    if (problems_have(&tables->problems[variant], PROBLEM_SPLIT_BRAIN)
        && metric_gains_from_split_brain(tables->of[column].metric))
        return BIAS_SPLIT_BRAIN;
    const double runs = (double) tables->of[column].rows[variant].runs;
    if ((double) tables->untested[variant] > (tables->usual_untested + UNTESTED_SLACK) * runs)
        return BIAS_UNTESTED;
    /* A cluster that stays down loses more time after its run, and holds no elections. */
    const bool down
        = defect_stays_down(&tables->problems[variant]) && columns[column].part != PART_PROBLEMS;
    return down || has_open_outage(tables, column, variant) ? BIAS_OPEN_OUTAGE : BIAS_NONE;
}

/* Whether the variant has a value. It can be a lower bound. */
static bool columns_known(const struct column_tables *tables, size_t column, size_t variant)
{
    return !tables->replaced[column] && tables->of[column].rows[variant].count > 0;
}

/* ---- The tables ------------------------------------------------------------------------------ */

/* The only variant that passes has the star of every metric. But no value is called the best beside
 * an equal or a better one. */
static const char *mark_of(const struct column_tables *tables, size_t column, size_t row)
{
    const struct table *t = &tables->of[column];
    const double sign = t->metric->less_is_better ? 1 : -1;
    const uint32_t condition = tables->entrants[tables->places[row]].condition;
    if (!columns[column].is_ranked || !tables->stars[column][tables->places[row]])
        return NULL;
    for (size_t i = 0; i < t->count; i++) {
        const bool is_rival
            = i != row && tables->entrants[tables->places[i]].condition == condition;
        if (is_rival && columns_known(tables, column, i)
            && sign * t->rows[i].estimate <= sign * t->rows[row].estimate)
            return NULL;
    }
    return "best";
}

static struct phrase per_run(const struct problems *h, uint64_t count, const char *noun)
{
    const struct phrase n = phrase_rough((double) count / (double) h->runs);
    return phrase_format("%s %s%s", n.text, noun, strcmp(n.text, "1") == 0 ? "" : "s");
}

static struct phrase changes_of(const struct problems *h)
{
    const struct problem *all = &h->of[PROBLEM_LEADER_CHANGES];
    const struct phrase moves = per_run(h, all->count - all->same_leader, "leader change");
    if (all->same_leader == 0)
        return moves;
    return phrase_format("%s and %s", moves.text, per_run(h, all->same_leader, "re-election").text);
}

static const char *note_of(struct arena *arena, const struct column_tables *tables, size_t column,
                           size_t index)
{
    const struct table *t = &tables->of[column];
    const struct table_row *row = &t->rows[index];
    const struct phrase interval = table_interval_text(t, row);
    const bool bounded = *interval.text != '\0';
    const bool open = t->of_elections && row->censored > 0;
    const bool two = columns_bias(tables, column, index) == BIAS_SPLIT_BRAIN;
    const struct problems *h = &tables->problems[index];
    /* The price of many changes can exceed the length of a run. */
    const char *parts = "";
    if (strcmp(t->metric->name, "lost_time") == 0 && h->runs > 0)
        parts = arena_format(arena, "%s%s without a leader or writes, plus the assumed cost of %s",
                             bounded ? "; " : "",
                             phrase_seconds(problems_time_down(h) / (double) h->runs).text,
                             changes_of(h).text);
    return arena_format(arena, "%s%s%s%s", interval.text, parts,
                        open ? phrase_format(" (%" PRIu64 " did not end)", row->censored).text : "",
                        two ? " (with split brain)" : "");
}

static void add_value(struct grid *g, const struct column_tables *tables, size_t column,
                      size_t index)
{
    const struct table *t = &tables->of[column];
    const struct table_row *row = &t->rows[index];
    const enum bias bias = columns_bias(tables, column, index);
    if (!columns_known(tables, column, index)) {
        const bool of_outages
            = t->of_elections && row->runs > 0 && columns[column].part == PART_DOWNTIME;
        GRID_CELL(g, .order = "",
                  .text = !of_outages                            ? "–"
                          : row->censored > 0                    ? "did not end"
                          : tables->untested[index] >= row->runs ? "not tested"
                                                                 : "no outage",
                  .note = bias == BIAS_SPLIT_BRAIN ? "(with split brain)" : NULL);
        return;
    }
    GRID_CELL(g, .text = arena_format(g->arena, "%s", table_value_text(t, row).text),
              .order = arena_format(g->arena, "%.12g", row->estimate), .bold = true,
              .mark = mark_of(tables, column, index),
              .note = note_of(g->arena, tables, column, index));
}

/* Runs may be too old for a metric, or lack the clients that it needs. */
static bool is_shown(const struct column_tables *tables, size_t column, enum column_part part)
{
    const struct table *t = &tables->of[column];
    bool measured = t->of_elections && table_is_stored(t);
    for (size_t i = 0; i < t->count; i++)
        measured = measured || t->rows[i].count > 0;
    return measured && !tables->replaced[column] && columns[column].part == part;
}

/* Writes the columns of one part. One table with all columns would be wider than the page. */
static void write_table(struct report *r, const struct column_tables *tables, const char *label,
                        enum column_part part)
{
    char alignment[COLUMN_COUNT + 3] = "ll";
    struct grid g = {.arena = &r->arena,
                     .alignment = alignment,
                     .heading_count = 1,
                     .sortable = true,
                     .labelled = true};
    grid_add(&g, "%s", *r->groups.shared != '\0' ? r->groups.shared : "variant");
    grid_add(&g, "runs");
    for (size_t c = 0; c < COLUMN_COUNT; c++) {
        if (!is_shown(tables, c, part))
            continue;
        struct builder about;
        wording_put(builder_open(&about, &r->arena), &r->groups.wording,
                    tables->of[c].metric->about);
        GRID_CELL(&g, .text = arena_format(&r->arena, "%s", columns_label(tables, c).text),
                  .tip = builder_close(&about));
        alignment[strlen(alignment)] = 'l';
    }
    for (size_t i = 0; i < r->groups.count; i++) {
        GRID_CELL(&g, .text = report_name(r->groups.groups[i].short_name));
        const char *untested
            = arena_format(&r->arena, "%" PRIu64 " not fully tested", tables->untested[i]);
        GRID_CELL(&g, .text = arena_format(&r->arena, "%" PRIu64, r->groups.groups[i].runs),
                  .bold = true, .note = tables->untested[i] > 0 ? untested : NULL);
        for (size_t c = 0; c < COLUMN_COUNT; c++)
            if (is_shown(tables, c, part))
                add_value(&g, tables, c, i);
    }
    grid_write_html(r->out, &g, label, "sortable");
}

bool report_variants(struct report *r)
{
    struct column_tables tables;
    const bool read = columns_read(r, &tables);
    if (read) {
        fputs("<h3>Metrics by variant</h3>\n", r->out);
        write_table(r, &tables, "Downtime of each variant", PART_DOWNTIME);
        fputs("<h3>Elections</h3>\n", r->out);
        write_table(r, &tables, "Elections of each variant", PART_ELECTIONS);
        if (election_causes_mix(&r->causes)) {
            const struct noted_grid causes = election_causes_table(&r->causes, GRID_AS_HTML);
            fprintf(r->out, "<h3>%s</h3>\n", causes.title);
            grid_write_html(r->out, &causes.grid, causes.title, "sortable values");
            report_element(r->out, "<p class=\"note\">", causes.notes, "</p>\n");
        }
        fputs("<h3>Safety and costs</h3>\n", r->out);
        write_table(r, &tables, "Safety and costs of each variant", PART_PROBLEMS);
        fputs("<p class=\"note\">Lost time is a score: the time without a usable leader or without "
              "successful writes, "
              "plus an assumed cost for each election. So it can exceed the length of the run. "
              "Availability "
              "includes the start; outages do not. “Best” marks the best value among rivals, if "
              "that variant passes. The mean outage has no such mark, because a storm's many short "
              "outages lower it.</p>\n"
              "<p class=\"note\">Click a heading to sort the table. The small numbers are 95 % "
              "confidence intervals",
              r->out);
        fputs(r->view.interval == INTERVAL_STANDARD
                  ? ", for means by Student's t. "
                  : ", which allow for one bad run that was not drawn. ",
              r->out);
        fputs("≥ marks a lower bound: a run ended first.</p>\n", r->out);
    }
    for (size_t i = 0; i < COLUMN_COUNT; i++)
        table_free(&tables.of[i]);
    return read;
}
