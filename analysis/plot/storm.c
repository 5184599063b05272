/* The plot `storm`: won and failed election rounds, above the lane of each variant. */
#include <math.h>

#include "analysis/plot/plot.h"
#include "analysis/plot/strips.h"
#include "analysis/store/read/events.h"

#define RUNS_MAX 60u
#define BINS_MAX 100u
#define RATE_BIN_MAX 15 /* seconds */

struct counts {
    double won, false_failovers, failed; /* `false_failovers` are a part of `won` */
};

struct rounds { /* of one run */
    struct counts bins[BINS_MAX], total;
    double first[BINS_MAX]; /* the time of a bin's first round */
    unsigned count;
    double from, to, bin; /* in s */
    bool has_measured_storms;
};

/* The shortest round length that gives at most so many bars. */
static double bin_of(double duration, unsigned bars)
{
    static const double lengths[]
        = {0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14400};
    unsigned last = sizeof lengths / sizeof *lengths - 1, i = 0;
    while (i < last && duration / lengths[i] > bars)
        i++;
    return fmax(lengths[i], duration / bars);
}

static double edge(const struct rounds *r, unsigned bin)
{
    return fmin(r->from + bin * r->bin, r->to);
}

static bool is_empty(const struct rounds *r, unsigned bin)
{
    return r->bins[bin].won + r->bins[bin].failed == 0;
}

static void count(struct rounds *r, double time, struct counts more)
{
    if (time < r->from || time > r->to || r->count == 0)
        return;
    const unsigned bin = (unsigned) fmin((time - r->from) / r->bin, r->count - 1);
    struct counts *sums[] = {&r->bins[bin], &r->total};
    r->first[bin] = is_empty(r, bin) ? time : fmin(r->first[bin], time);
    for (unsigned i = 0; i < 2; i++)
        *sums[i] = (struct counts){sums[i]->won + more.won,
                                   sums[i]->false_failovers + more.false_failovers,
                                   sums[i]->failed + more.failed};
}

/* A won round counts when it is decided. Failed rounds without a time of their own are spread
 * evenly over their election. Logs have no failed rounds. */
static bool read_rounds(struct database *database, int64_t run, struct rounds *r,
                        struct failure *failure)
{
    struct won_election won;
    struct failed_rounds failed;
    struct selection rows = select_won_elections(database, run, &won, failure);
    while (selection_next(&rows))
        count(r, won.decided, (struct counts){1, won.is_false_failover, 0});
    if (!selection_close(&rows))
        return false;
    if (database_is_observed(database))
        return true;
    rows = select_failed_rounds(database, run, &failed, failure);
    while (selection_next(&rows))
        for (unsigned i = 0; i < failed.count; i++)
            count(r, failed.begin + (failed.end - failed.begin) * (i + 0.5) / failed.count,
                  (struct counts){.failed = 1});
    return selection_close(&rows)
           && select_has_measured_storms(database, run, &r->has_measured_storms, failure);
}

static void write_csv(const struct strips *s, unsigned index, const struct rounds *r,
                      const char *label)
{
    struct chart *chart = s->chart;
    chart_csv_block(chart, CSV_OF_STORM);
    for (unsigned i = 0; i < r->count; i++) {
        bool in_storm = false;
        EACH_SPAN (storm, s->runs[index].history.storms)
            in_storm |= storm->begin < edge(r, i + 1) && storm->end >= edge(r, i);
        chart_cell(chart, index + 1);
        chart_cell(chart, edge(r, i) + r->bin / 2);
        chart_cell(chart, r->bins[i].won);
        chart_cell(chart, r->bins[i].false_failovers);
        chart_cell(chart, (double) s->runs[index].run->id);
        chart_cell_text(chart, label);
        chart_cell(chart, s->is_observed ? (double) NAN : r->bins[i].failed);
        chart_cell(chart, r->has_measured_storms ? (double) in_storm : (double) NAN);
        chart_csv_row_end(chart);
    }
}

/* A bar shows the rounds per so many seconds. Per second, one round would exceed a storm in a very
 * short bin, and vanish in a long one. */
static double period_of(double bin)
{
    return bin >= 1 && bin <= RATE_BIN_MAX ? 1 : bin;
}

static double height_of(double rounds, double bin)
{
    return rounds * (period_of(bin) / bin);
}

/* `most` is the top of the scale. */
static void add_run(struct strips *s, const struct shown_run *shown, const struct rounds *r,
                    double most)
{
    struct chart *chart = s->chart;
    const bool has_faults = shown->history.faults.count > 0;
    struct strip bars = {.height = s->run_count == 1   ? 8
                                   : s->run_count <= 4 ? 4.5
                                                       : 2.4,
                         .most = most};
    for (unsigned i = 0; i < r->count; i++) {
        /* After an empty bin, a bar begins at its first round, and so not before its cause. */
        const double begin = has_faults && i > 0 && is_empty(r, i - 1) ? r->first[i] : edge(r, i);
        const double end = fmax(begin, edge(r, i) + 0.9 * r->bin);
        const double won = fmin(height_of(r->bins[i].won, r->bin), most);
        const double failed = fmin(height_of(r->bins[i].failed, r->bin), most - won);
        if (won > 0)
            spans_add(&chart->arena, &bars.spans, (struct span){SPAN_WON, begin, end, .high = won});
        if (failed > 0)
            spans_add(&chart->arena, &bars.spans,
                      (struct span){SPAN_FAILED, begin, end, .low = won, .high = won + failed});
    }
    if (shown != s->runs) /* the heading must not continue the caption above it */
        strips_add(s, (struct strip){.height = 1});
    strips_add_faults(s, shown->history.faults);
    uint64_t storms = 0, largest = 0;
    EACH_SPAN (storm, shown->history.storms)
        if (strips_show(s, storm)) {
            storms++;
            largest = storm->rounds > largest ? storm->rounds : largest;
        }
    if (storms > 0)
        strips_add_text(s,
                        chart_words(chart, "%s: %s of %s%s; elections: %.0f won after the start",
                                    shown->name, phrase_counted(storms, "storm").text,
                                    storms > 1 ? "up to " : "",
                                    phrase_counted(largest, "round").text, r->total.won),
                        shown->name);
    else if (!s->is_observed)
        strips_add_text(s,
                        chart_words(chart, "%s: %s, %.0f won after the start", shown->name,
                                    phrase_counted((uint64_t) r->total.failed, "failed round").text,
                                    r->total.won),
                        shown->name);
    strips_add(s, bars);
    if (!s->is_observed)
        strips_add_lane(s, &shown->history, NULL);
    if (!r->has_measured_storms && !s->is_observed)
        chart_note(chart, "Runs stored before 0.7.0 have no measured storms; their failed rounds "
                          "are spread evenly over each election.");
}

struct largest_storm {
    int64_t seed, rounds;
    unsigned runs; /* that have a storm */
    bool has_other_seeds;
};

static bool find_largest_storm(struct database *database, const struct plot_runs *runs,
                               struct largest_storm *largest, struct failure *failure)
{
    for (const struct plot_run *run = runs->runs; run < runs->runs + runs->count; run++) {
        largest->has_other_seeds |= run->seed != runs->runs->seed;
        bool has_storm = false;
        struct stored_storm storm;
        struct selection rows = select_storms(database, run->id, &storm, failure);
        while (selection_next(&rows)) {
            has_storm = true;
            if (storm.rounds > largest->rounds) {
                largest->rounds = storm.rounds;
                largest->seed = run->seed;
            }
        }
        if (!selection_close(&rows))
            return false;
        largest->runs += has_storm;
    }
    return true;
}

/* Unless the user chooses, this shows the seed with the largest storm. */
static struct strips *begin(struct database *database, struct plot_runs *runs,
                            struct plot_request request, struct chart *chart,
                            struct failure *failure)
{
    const bool is_observed = database_is_observed(database);
    const bool is_chosen = request.has_seed || request.one_run || is_observed;
    struct largest_storm largest = {0};
    if (!is_chosen && !find_largest_storm(database, runs, &largest, failure))
        return NULL;
    const bool chooses = largest.rounds > 0 && largest.has_other_seeds;
    if (chooses)
        request.seed = largest.seed;
    request.prefers_seed = chooses;
    struct strips *s
        = strips_begin(database, runs, &request, is_observed ? 1 : RUNS_MAX, chart, failure);
    if (s != NULL && chooses)
        chart_note(chart, "This seed has the largest storm; %u of %u runs %s one.", largest.runs,
                   runs->count, plural(largest.runs, "has", "have"));
    return s;
}

static bool build(struct database *database, struct plot_runs *runs,
                  const struct plot_request *request, struct chart *chart, struct failure *failure)
{
    struct strips *s = begin(database, runs, *request, chart, failure);
    if (s == NULL)
        return false;
    chart->subject = "Election rounds over time";
    struct rounds *all = arena_array(&chart->arena, s->run_count, sizeof *all);
    /* In a short range, narrow bars would show single rounds instead of a rate. */
    const double bin = bin_of(s->to - s->from, request->x_range != NULL ? 30 : BINS_MAX);
    double most = 0;
    for (unsigned i = 0; i < s->run_count; i++) {
        const struct plot_run *run = s->runs[i].run;
        struct rounds *r = &all[i];
        *r = (struct rounds){.from = s->from, .to = fmin(s->to, run->duration), .bin = bin};
        while (r->count < BINS_MAX && edge(r, r->count) < r->to)
            r->count++;
        if (!read_rounds(database, run->id, r, failure))
            return false;
        for (unsigned k = 0; k < r->count; k++)
            most = fmax(most, height_of(r->bins[k].won + r->bins[k].failed, bin));
        write_csv(s, i, r, runs->labels[run->series]);
    }
    struct chart_axis y = {.to = strips_round_up(most), .unit = UNIT_COUNT, .factor = 1};
    if (request->y_range_count > 0
        && !wishes_set_range(chart, &y, 'y', *request->y_ranges, failure))
        return false;
    if (y.from != 0)
        return failure_set_user(failure, "--y-range `%s`: bars begin at 0", *request->y_ranges);
    if (most > y.to)
        chart_note(chart, "Bars are cut; the highest is %.3g.", most);
    for (unsigned i = 0; i < s->run_count; i++)
        add_run(s, &s->runs[i], &all[i], y.to);
    strips_end(s, chart_words(chart, "%s per %s", s->is_observed ? "Elections" : "Election rounds",
                              period_of(bin) == 1 ? "second" : phrase_seconds(bin).text));
    return true;
}

const struct plot_kind storm_plot = {
    .name = "storm",
    .about = "won and failed election rounds over time, above the lane of each variant",
    .names_variants = true,
    .over_time = true,
    .build = build,
};
