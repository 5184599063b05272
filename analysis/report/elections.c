/* When elections happened, with a row for each variant. A bar counts
 * the elections of all runs of the variant. */
#include <inttypes.h>
#include <math.h>

#include "analysis/base/phrase.h"
#include "analysis/report/lanes.h"
#include "analysis/report/report.h"
#include "analysis/store/read/events.h"
#include "analysis/store/read/runs.h"
#include "sim/assert.h"

#define BINS 120u
#define STORM_STEPS 8 /* heights of the band of storms */

struct history { /* of one variant */
    uint64_t elections, needless;
    uint64_t bins[BINS], needless_bins[BINS];
    double faulty[BINS]; /* seconds with an active fault, over all runs */
    double stormy[BINS]; /* the same, with an election storm */
    double simulated;    /* seconds of all runs */
    double longest;      /* run, in s */
};

struct histories {
    const struct report *report;
    struct history *all; /* one for each variant */
    int64_t run;         /* of the last fault */
    double covered;      /* until this time, the faults of `run` are already counted, in s */
};

static struct history *history_of(const struct histories *h, int64_t run)
{
    uint32_t group = groups_of(&h->report->groups, run);
    return group == GROUP_NONE ? NULL : &h->all[group];
}

static void take_run(struct histories *h, const struct listed_run *run)
{
    struct history *one = history_of(h, run->id);
    if (one == NULL)
        return;
    one->simulated += run->duration;
    one->longest = fmax(one->longest, run->duration);
}

static unsigned bin_of(const struct history *one, double seconds)
{
    double bin = seconds / one->longest * BINS;
    return bin < 0 ? 0 : bin < BINS ? (unsigned) bin : BINS - 1;
}

static void take_election(struct histories *h, const struct won_election *e)
{
    struct history *one = history_of(h, e->run);
    if (one == NULL)
        return;
    unsigned bin = bin_of(one, e->decided);
    one->elections++;
    one->bins[bin]++;
    one->needless += e->needless;
    one->needless_bins[bin] += e->needless;
}

/* Adds a period of one run to the seconds of each bin. */
static void cover(const struct history *one, double seconds[BINS], double begin, double end)
{
    const double width = one->longest / BINS;
    for (unsigned i = bin_of(one, begin); begin < end && i <= bin_of(one, end); i++)
        seconds[i] += fmax(fmin(end, (i + 1) * width) - fmax(begin, i * width), 0);
}

static void take_fault(struct histories *h, const struct stored_fault *f)
{
    struct history *one = history_of(h, f->run);
    if (one == NULL)
        return;
    if (f->run != h->run)
        h->covered = 0;
    h->run = f->run;
    double begin = fmax(f->begin, h->covered);
    double end = fmin(f->end, one->longest);
    cover(one, one->faulty, begin, end);
    h->covered = fmax(h->covered, end);
}

static bool read_storms(struct report *r, struct histories *h)
{
    struct stored_storm storm;
    struct selection storms = select_storms(r->database, r->groups.runs[0].id, &storm, r->failure);
    for (size_t i = 0; i < r->groups.run_count; i++) {
        struct history *one = &h->all[r->groups.runs[i].group];
        selection_again(&storms, r->groups.runs[i].id);
        while (selection_next(&storms))
            cover(one, one->stormy, storm.begin, storm.end);
    }
    return selection_close(&storms);
}

static bool read_all(struct report *r, struct histories *h)
{
    struct listed_run run;
    struct selection runs = select_runs(r->database, &run, r->failure);
    while (selection_next(&runs))
        take_run(h, &run);
    if (!selection_close(&runs))
        return false;
    struct won_election election;
    struct selection elections = select_won_elections(r->database, ALL_RUNS, &election, r->failure);
    while (selection_next(&elections))
        take_election(h, &election);
    if (!selection_close(&elections))
        return false;
    struct stored_fault fault;
    struct selection faults = select_faults(r->database, ALL_RUNS, &fault, r->failure);
    while (selection_next(&faults))
        take_fault(h, &fault);
    return selection_close(&faults) && read_storms(r, h);
}

static void write_bars(FILE *out, const char *kind, const uint64_t bins[BINS], uint64_t most)
{
    sim_assert(most > 0);
    lane_bars(out, kind);
    for (unsigned i = 0; i < BINS; i++)
        if (bins[i] > 0)
            lane_bar(out, (i + 0.08) / BINS, (i + 0.92) / BINS,
                     fmax((double) bins[i] / (double) most, 0.04));
    lane_bars_end(out);
}

/* Shades the times in which most runs have an active fault. Neighbours become one bar. */
static void write_faults(FILE *out, const struct history *one, uint64_t runs, double bin)
{
    lane_bars(out, "fault");
    for (unsigned i = 0, begin; i < BINS; i++) {
        for (begin = i; i < BINS && one->faulty[i] > 0.5 * bin * (double) runs;)
            i++;
        if (i > begin)
            lane_bar(out, (double) begin / BINS, (double) i / BINS, 1);
    }
    lane_bars_end(out);
}

/* A storm can lack winners, and would then leave the row empty. Neighbours of about the same height
 * become one bar. */
static void write_storms(FILE *out, const struct history *one, uint64_t runs)
{
    const double full = one->longest / BINS * (double) runs;
    lane_bars(out, "storm");
    for (unsigned begin = 0, end; begin < BINS; begin = end) {
        const double steps = ceil(STORM_STEPS * one->stormy[begin] / full);
        for (end = begin + 1; end < BINS && ceil(STORM_STEPS * one->stormy[end] / full) == steps;)
            end++;
        if (steps > 0)
            lane_bar(out, (double) begin / BINS, (double) end / BINS, fmin(steps / STORM_STEPS, 1));
    }
    lane_bars_end(out);
}

static void write_one(struct report *r, const struct histories *h, uint32_t group,
                      const struct lane_axis *axis, uint64_t most)
{
    const struct history *one = &h->all[group];
    const struct phrase span = phrase_seconds(one->simulated);
    const struct phrase words = one->elections == 0
                                    ? phrase_format("none in %s", span.text)
                                    : phrase_format("%s in %s, %" PRIu64 " by timeout",
                                                    phrase_counted(one->elections, "election").text,
                                                    span.text, one->needless);
    lane_begin(r->out, axis, r->groups.groups[group].name, words.text);
    write_faults(r->out, one, r->groups.groups[group].runs, one->longest / BINS);
    write_storms(r->out, one, r->groups.groups[group].runs);
    write_bars(r->out, "election", one->bins, most);
    write_bars(r->out, "needless", one->needless_bins, most);
    lane_end(r->out);
}

static void write_all(struct report *r, const struct histories *h)
{
    static const char *const legend[] = {"election", "failover, takeover or transfer",
                                         "needless", "timeout: the leader was healthy",
                                         "storm",    "election storm; full height: in every run",
                                         "fault",    "most runs have a fault at this time",
                                         NULL};
    const struct lane_axis first = {0, h->all[0].longest}, *axis = &first;
    uint64_t most = 1;
    for (uint32_t i = 0; i < r->groups.count; i++) {
        axis = h->all[i].longest == first.to ? axis : NULL;
        for (unsigned k = 0; k < BINS; k++)
            most = h->all[i].bins[k] > most ? h->all[i].bins[k] : most;
    }
    report_section(r, "Elections over time", false);
    lanes_legend(r->out, &r->groups.wording, legend);
    lanes_begin(r->out);
    for (uint32_t i = 0; i < r->groups.count; i++)
        write_one(r, h, i, axis, most);
    lanes_end(r->out, axis,
              axis == NULL ? "from the start to the end of the runs" : "simulated time");
    fprintf(r->out,
            "<p class=\"note\">Each row sums the won elections of all runs of a variant. The "
            "highest bar stands for "
            "%s. The start of each run is left out.</p>\n</details>\n",
            phrase_counted(most, "election").text);
}

bool report_elections(struct report *r)
{
    struct histories h
        = {.report = r, .all = arena_array(&r->arena, r->groups.count, sizeof *h.all)};
    if (h.all == NULL || !read_all(r, &h))
        return false;
    write_all(r, &h);
    return true;
}
