#include "analysis/report/columns.h"

#include <math.h>
#include <string.h>

#include "analysis/compare/flaws.h"
#include "analysis/compare/sample.h"
#include "analysis/record/labels.h"
#include "analysis/store/stored_untested.h"

#define UNTESTED_SLACK 0.05 /* a variant with a few more untested runs is still comparable */

const struct column columns[COLUMN_COUNT] = {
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
    {"leader_moves", PART_ELECTIONS, true},
    {"needless_elections", PART_ELECTIONS, true},
    {"split_votes", PART_ELECTIONS, true},
    {"reelection_time.p99", PART_ELECTIONS, true},
    {"election_time.p99", PART_ELECTIONS, true},
    {"split_brain_time", PART_PROBLEMS, true},
    {"messages_per_second", PART_PROBLEMS, true},
    {"messages_per_reelection", PART_PROBLEMS, true},
};

/* Replaces the metric by the problem, so that the table agrees with the sentences. */
static bool leave_out_handovers(struct report *r, struct table *t)
{
    for (size_t i = 0; i < t->count; i++) {
        struct table_row *row = &t->rows[i];
        double *times = arena_array(&r->arena, row->count + 1, sizeof *times);
        if (times == NULL)
            return false;
        for (size_t k = 0; k < row->count; k++)
            times[k] = report_writer_time(r, row->values[k].run);
        const double margin = sample_mean_margin(times, row->count);
        row->estimate = sample_mean(times, row->count);
        row->low = figure_clip(UNIT_SECONDS, row->estimate - margin);
        row->high = row->estimate + margin;
    }
    return true;
}

/* Without a workload, `stale_writes` is 0 even during split brain. The table then has no value. */
static bool leave_out_unwritten(struct report *r, struct table *stale)
{
    static const char name[] = "client_availability";
    struct table served = {0};
    const bool good = table_read(r->database, &metric_infos[metric_find(name, strlen(name))],
                                 &r->groups, &served, r->failure);
    for (size_t i = 0; good && i < stale->count; i++)
        if (served.rows[i].count == 0 && stale->rows[i].estimate == 0)
            stale->rows[i].count = 0;
    table_free(&served);
    return good;
}

static bool read_untested(struct report *r, struct column_tables *tables)
{
    const struct run_groups *groups = &r->groups;
    struct stored_untested reader = {0};
    tables->untested = arena_array(&r->arena, groups->count, sizeof *tables->untested);
    const bool good
        = tables->untested != NULL && stored_untested_open(&reader, r->database, r->failure);
    for (size_t i = 0; good && i < groups->run_count; i++) {
        const struct untested one = stored_untested_next(&reader, groups->runs[i].id);
        tables->untested[groups->runs[i].group] += untested_skips(&one);
    }
    tables->usual_untested = 1;
    for (uint32_t i = 0; good && i < groups->count; i++)
        tables->usual_untested = fmin(
            tables->usual_untested, (double) tables->untested[i] / (double) groups->groups[i].runs);
    return stored_untested_close(&reader, r->failure) && good;
}

bool columns_read(struct report *r, struct column_tables *tables)
{
    *tables = (struct column_tables){.problems = r->problems, .checks = r->checks};
    struct early_ends ends;
    bool good = read_untested(r, tables)
                && early_ends_read(r->database, &r->groups, &r->arena, &ends, r->failure);
    for (size_t i = 0; good && i < COLUMN_COUNT; i++) {
        const uint32_t metric = metric_find(columns[i].metric, strlen(columns[i].metric));
        good = table_read(r->database, &metric_infos[metric], &ends.complete, &tables->of[i],
                          r->failure);
        if (good && strcmp(columns[i].metric, "effective_split_brain_time") == 0)
            good = leave_out_handovers(r, &tables->of[i]);
        if (good && strcmp(columns[i].metric, "stale_writes") == 0)
            good = leave_out_unwritten(r, &tables->of[i]);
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

void columns_free(struct column_tables *tables)
{
    for (size_t i = 0; i < COLUMN_COUNT; i++)
        table_free(&tables->of[i]);
}

struct phrase columns_label(const struct column_tables *tables, size_t figure)
{
    const bool omits_handovers = strcmp(columns[figure].metric, "effective_split_brain_time") == 0;
    return phrase_format("%s%s", label_of_metric(tables->of[figure].metric).text,
                         omits_handovers ? " without handovers" : "");
}

static bool has_open_outage(const struct column_tables *tables, size_t figure, size_t variant)
{
    const struct table_row *row = &tables->of[figure].rows[variant];
    return row->at_least || (columns[figure].part == PART_DOWNTIME && row->censored > 0);
}

enum flattery columns_flattery(const struct column_tables *tables, size_t figure, size_t variant)
{
    if (problems_have(&tables->problems[variant], PROBLEM_SPLIT_BRAIN)
        && metric_is_flattered(tables->of[figure].metric))
        return FLATTERY_SPLIT_BRAIN;
    const double runs = (double) tables->of[figure].rows[variant].runs;
    if ((double) tables->untested[variant] > (tables->usual_untested + UNTESTED_SLACK) * runs)
        return FLATTERY_UNTESTED;
    /* A cluster that stays down loses more time after its run, and holds no elections. */
    const bool down
        = flaws_stay_down(&tables->problems[variant]) && columns[figure].part != PART_PROBLEMS;
    return down || has_open_outage(tables, figure, variant) ? FLATTERY_OPEN_OUTAGE : FLATTERY_NONE;
}

bool columns_known(const struct column_tables *tables, size_t figure, size_t variant)
{
    return !tables->replaced[figure] && tables->of[figure].rows[variant].count > 0;
}

/* The p99 of a few times is their longest one, which one unlucky run decides. If the intervals
 * leave the order open, the medians must confirm it. */
static bool may_be_one_run(const struct table *t, size_t a, size_t b)
{
    const struct table_row *x = &t->rows[a], *y = &t->rows[b];
    const bool medians_agree
        = x->p50.value < y->p50.value && !figures_alike(x->p50.value, y->p50.value);
    return t->kind == ESTIMATE_QUANTILE && x->high >= y->low && !y->at_least && !medians_agree;
}

bool columns_better(const struct column_tables *tables, size_t figure, size_t a, size_t b)
{
    const struct table *t = &tables->of[figure];
    return columns[figure].is_ranked && table_row_is_better(t, a, b) && !may_be_one_run(t, a, b);
}
