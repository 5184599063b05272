#include "analysis/suite/distributions.h"

#include <inttypes.h>
#include <limits.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/grid.h"
#include "analysis/base/text.h"
#include "analysis/problems/untested.h"
#include "analysis/store/read/metrics.h"
#include "analysis/variants/study.h"
#include "sim/observe/metric_traits.h"

#define USUAL_METRIC "failover_time.p50"

#define P99_RUNS_MIN 100u

enum place {
    AT_TOP /* of the table: the costs of one election */,
    IN_TABLE,
    BELOW_TABLE /* for --metric */,
    IN_SECTION /* of --all */
};

struct summed_metric {
    const struct metric_info *metric;
    enum place place;
    struct table_row row;
    size_t open, open_runs; /* samples that the end of their run cut off, and runs with one */
};

static const struct metric_info *metric_of(const char *name)
{
    const uint32_t index = metric_find(name, strlen(name));
    sim_assert(index < metric_count());
    return &metric_infos[index];
}

static void add_metric(struct distributions *d, const struct metric_info *metric, enum place place)
{
    for (size_t i = 0; i < d->count; i++)
        if (d->all[i].metric == metric && d->all[i].place > IN_TABLE)
            return;
    const struct summed_metric new = {metric, .place = place};
    ARRAY_APPEND(d->arena, d->all, d->count, new);
}

/* Whether every line shows this statistic. */
static bool is_listed(const struct metric_info *metric)
{
    return metric_has_statistic(metric, STATISTIC_P50 | STATISTIC_P99 | STATISTIC_MAX);
}

/* The line of `downtime.mean` also has `downtime.p50`, for example. But a run can have a longest
 * outage without any sample. */
static bool is_in_line_of_mean(const struct metric_info *metric)
{
    if (metric_is_outage(metric) && metric_estimate(metric) == ESTIMATE_MAX)
        return false;
    const struct phrase mean = phrase_format("%s.mean", metric_stem(metric));
    return is_listed(metric) && metric_is_sampled(mean.text)
           && metric_find(mean.text, strlen(mean.text)) < metric_count();
}

struct distributions distributions_open(struct arena *arena, const struct run_request *request,
                                        const struct scenario *scenario)
{
    struct distributions d = {.arena = arena,
                              .has_table = !scenario->ends_with_steps,
                              .is_of_election = study_suits_election(scenario)};
    add_metric(&d, metric_of(USUAL_METRIC), IN_TABLE);
    static const char *const of_table[]
        = {"downtime.max", "downtime.total", "write_outage.max", "stale_writes", "leader_changes"};
    for (size_t i = 0; !request->json && i < sizeof of_table / sizeof *of_table; i++)
        add_metric(&d, metric_of(of_table[i]), IN_TABLE);
    for (unsigned i = 0; d.is_of_election && i < study_election_metrics.count; i++)
        add_metric(&d, metric_of(study_election_metrics.texts[i]),
                   request->json ? IN_SECTION : AT_TOP);
    /* The other rows of the summary have these numbers only as text. */
    static const char *const of_summary[] = {"downtime.total",     "downtime.mean",
                                             "availability",       "elections",
                                             "write_outage.total", "effective_split_brain_time",
                                             "lost_writes",        "storms"};
    for (size_t i = 0; request->json && i < sizeof of_summary / sizeof *of_summary; i++)
        add_metric(&d, metric_of(of_summary[i]), IN_SECTION);
    for (unsigned i = 0; i < request->metrics.count; i++)
        add_metric(&d, metric_of(request->metrics.texts[i]), BELOW_TABLE);
    for (uint32_t i = 0; request->all && i < metric_count(); i++)
        if (!is_in_line_of_mean(&metric_infos[i]))
            add_metric(&d, &metric_infos[i], IN_SECTION);
    return d;
}

void distributions_add(struct distributions *d, const struct run_record *record)
{
    if (d->count == 0 || untested_of(record).ended_early > 0)
        return;
    d->runs++;
    for (uint32_t i = 0; i < record->result.work_period_count; i++)
        d->has_warm_ups |= record->result.work_periods[i].state == WORK_WARM_UP;
    for (struct summed_metric *one = d->all; one < d->all + d->count; one++)
        table_row_add(&one->row, one->metric, record, (int64_t) d->runs);
}

static void finish_row(struct summed_metric *one)
{
    for (size_t i = 0; i < one->row.sample_count; i++)
        one->open += one->row.samples[i].open;
    for (size_t i = 0; i < one->row.count; i++)
        one->open_runs += one->row.values[i].open;
}

bool distributions_read(struct distributions *d, struct database *database, table_placer *place,
                        const void *context, struct failure *failure)
{
    bool read = true;
    for (struct summed_metric *one = d->all; read && one < d->all + d->count; one++) {
        struct table table;
        read = table_read_by(database, one->metric, 1, place, context, &table, failure);
        if (read) {
            one->row = table.rows[0];
            finish_row(one);
        }
        table_free(&table); /* the numbers stay */
    }
    d->was_read = true;
    return read;
}

/* "247 failovers in 500 runs" */
static const char *sample_words(const struct distributions *d, const struct summed_metric *one)
{
    const struct table_row *row = &one->row;
    const struct phrase runs = phrase_counted(d->runs, "run");
    if (row->sample_count == 0)
        return row->count < d->runs
                   ? arena_format(d->arena, "; in %zu of %s", row->count, runs.text)
                   : "";
    const char *noun = metric_is_failover(one->metric) ? "failover" : "sample";
    const char *words = arena_format(d->arena, "; %s in %s",
                                     phrase_counted(row->sample_count, noun).text, runs.text);
    if (one->open == 0)
        return words;
    return arena_format(d->arena, "%s, of which %zu did not finish before the run ended", words,
                        one->open);
}

static const char *text_of(const struct distributions *d, const struct summed_metric *one)
{
    const struct metric_info *metric = one->metric;
    const struct table_row *row = &one->row;
    const enum metric_unit unit = metric->unit;
    const enum estimate_kind kind = metric_estimate(metric);
    const struct estimate tail = metric->less_is_better ? row->p99 : row->p1;
    const char *own = kind == ESTIMATE_MEAN ? "mean" : metric_statistic_name(metric);
    if (row->count == 0)
        return "no value";
    struct builder b;
    FILE *out = builder_open(&b, d->arena);
    if (!is_listed(metric))
        fprintf(out, "%s %s, ", own, metric_value_text(unit, row->estimate, row->at_least).text);
    fprintf(out, "p50 %s, %s %s, ", metric_value_text(unit, row->p50.value, row->p50.at_least).text,
            metric->less_is_better ? "p99" : "p1",
            metric_value_text(unit, tail.value, tail.at_least).text);
    fprintf(out, "%s %s (seed %" PRIu64 ")%s", metric->less_is_better ? "max" : "min",
            metric_value_text(unit, row->worst.value, row->worst.open).text, row->worst.seed,
            sample_words(d, one));
    return builder_close(&b);
}

void distributions_compute(struct distributions *d)
{
    for (size_t i = 0; i < d->count; i++) {
        struct summed_metric *one = &d->all[i];
        const struct table table = {one->metric, metric_estimate(one->metric), .z = Z_FIXED};
        table_row_compute(&table, &one->row);
        finish_row(one);
    }
}

/* The line of `failover_time.p50` also has `failover_time.p99`. That of a `.max` ranks the runs. */
static bool share_a_line(const struct summed_metric *a, const struct summed_metric *b)
{
    return a->place == b->place && is_listed(a->metric) && is_listed(b->metric)
           && metric_estimate(a->metric) == metric_estimate(b->metric)
           && metric_has_family(a->metric, metric_traits_of(b->metric).family);
}

/* False: there are none. */
static bool print_lines(FILE *out, const struct distributions *d, enum place place)
{
    struct grid g = {.arena = d->arena, .alignment = "ll"};
    for (size_t i = 0; i < d->count; i++) {
        const struct summed_metric *one = &d->all[i];
        if (one->place != place || (i > 0 && share_a_line(one - 1, one)))
            continue;
        const bool is_shared = i + 1 < d->count && share_a_line(one, one + 1);
        GRID_ROW(&g, is_shared ? metric_stem(one->metric) : one->metric->name, text_of(d, one));
        if (d->has_warm_ups && metric_is_failover(one->metric) && one->row.count > 0)
            GRID_ROW(&g, "", "until the next win; only the downtime includes warm-ups");
    }
    if (g.cell_count > 0)
        grid_write_text(out, &g, INT_MAX);
    return g.cell_count > 0;
}

/* The longest outage stands between the failover time and the downtime, and often repeats one. */
static bool is_news(const struct distributions *d, const struct summed_metric *one)
{
    const double worst = one->row.worst.value;
    if (one->place != IN_TABLE || one->row.count == 0)
        return false;
    if (d->is_of_election && worst == 0)
        return false;
    if (one->metric == metric_of("downtime.max"))
        return !values_alike(worst, one[-1].row.worst.value)
               && !values_alike(worst, one[1].row.worst.value);
    return one->metric != metric_of("stale_writes") || worst > 0;
}

static void add_row(struct grid *g, const struct summed_metric *one)
{
    const struct table_row *row = &one->row;
    const enum metric_unit unit = one->metric->unit;
    const char *name = one->metric->name;
    /* A total is exact for its run, but an outage that goes on makes it a lower bound, too. */
    const size_t cut_off = one->metric == metric_of("downtime.total") ? one[-1].open_runs : 0;
    const struct phrase p99
        = metric_value_text(unit, row->p99.value, row->p99.at_least || 100 * cut_off > row->count);
    const struct phrase seed = phrase_format("%" PRIu64, row->worst.seed);
    GRID_ROW(
        g, metric_is_failover(one->metric) ? metric_stem(one->metric) : name,
        metric_value_text(unit, row->p50.value, row->p50.at_least || 2 * cut_off > row->count).text,
        row->count >= P99_RUNS_MIN ? p99.text : "",
        metric_value_text(unit, row->worst.value, row->worst.open || cut_off > 0).text,
        row->worst.value > row->p50.value ? seed.text : "");
}

void distributions_print(FILE *out, const struct distributions *d)
{
    struct grid g = {.arena = d->arena, .alignment = "lrrrr", .heading_count = 1};
    GRID_ROW(&g, "", "median", "p99", "worst", "seed");
    const size_t headings = g.cell_count;
    for (size_t i = 0; i < d->count; i++)
        if (d->all[i].place == AT_TOP && d->all[i].row.count > 0)
            add_row(&g, &d->all[i]);
    for (size_t i = 0; d->has_table && i < d->count; i++)
        if (is_news(d, &d->all[i]))
            add_row(&g, &d->all[i]);
    if (g.cell_count > headings) {
        grid_write_text(out, &g, text_columns());
        fputc('\n', out);
    }
    if (print_lines(out, d, BELOW_TABLE))
        fputc('\n', out);
}

void distributions_print_all(FILE *out, const struct distributions *d)
{
    fputs(d->count > 0 ? "\nMetrics\n" : "", out);
    (void) print_lines(out, d, IN_SECTION);
}

void distributions_put(struct json *j, const struct distributions *d)
{
    json_begin(j, "distributions", '[');
    for (size_t i = 0; i < d->count; i++) {
        const struct table_row *row = &d->all[i].row;
        const bool has_value = row->count > 0;
        if (i > 0 && d->all[i].metric == d->all[0].metric) /* --metric names the usual one */
            continue;
        json_begin(j, NULL, '{');
        json_text(j, "metric", d->all[i].metric->name);
        json_real(j, "estimate", has_value, row->estimate);
        json_bool(j, "at_least", row->at_least);
        json_real(j, "p1", has_value, row->p1.value);
        json_real(j, "p50", has_value, row->p50.value);
        json_real(j, "p99", has_value, row->p99.value);
        json_real(j, "worst", has_value, row->worst.value);
        if (has_value)
            json_unsigned(j, "worst_seed", row->worst.seed);
        else
            json_text(j, "worst_seed", NULL);
        json_unsigned(j, "runs", row->count);
        json_unsigned(j, "samples", row->sample_count);
        json_unsigned(j, "open_samples", d->all[i].open);
        json_end(j, '}');
    }
    json_end(j, ']');
}

void distributions_close(struct distributions *d)
{
    for (size_t i = 0; !d->was_read && i < d->count; i++) {
        struct table_row lists = d->all[i].row; /* the numbers stay */
        table_row_free(&lists);
    }
}
