/* Pictures of lengths of time: the outages, and the elections. Each has a row for each variant. */
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/plot/lengths.h"
#include "analysis/report/lanes.h"
#include "analysis/report/report.h"
#include "analysis/store/read/events.h"
#include "sim/assert.h"

#define BINS 100u

/* What a picture is about. */
struct subject {
    const char *opening;  /* HTML before the rows */
    const char *axis;     /* what the numbers below the rows mean */
    const char *singular; /* "outage" */
    const char *remark;   /* what is left out */
    bool flattered;       /* a second writer hides some of these times */
};

struct samples {
    const struct report *report;
    struct lengths *variants; /* one for each variant */
};

static bool take_length(struct samples *o, const struct stored_period *period)
{
    uint32_t group = groups_of(&o->report->groups, period->run);
    return group == GROUP_NONE || lengths_add(&o->variants[group], period);
}

static bool read_all(struct report *r, struct samples *o, enum period_kind kind)
{
    struct listed_run run;
    struct selection runs = select_runs(r->database, &run, r->failure);
    while (selection_next(&runs)) {
        uint32_t group = groups_of(&r->groups, run.id);
        if (group != GROUP_NONE)
            o->variants[group].simulated += run.duration;
    }
    bool good = selection_close(&runs);
    struct stored_period period;
    struct selection periods = select_periods(r->database, ALL_RUNS, kind, &period, r->failure);
    while (good && selection_next(&periods))
        good = take_length(o, &period) || failure_set(r->failure, "out of memory");
    good = selection_close(&periods) && good;
    for (uint32_t i = 0; good && i < r->groups.count; i++)
        good = lengths_rank(&o->variants[i]) || failure_set(r->failure, "out of memory");
    return good;
}

struct bins { /* the outages in each part of the strip */
    unsigned ended[BINS], open[BINS];
    unsigned most;
};

static struct bins count_bins(const struct lengths *l, const struct lane_axis *axis)
{
    struct bins bins = {0};
    for (size_t i = 0; i < l->count; i++) {
        unsigned bin = (unsigned) (lane_place(axis, l->all[i].value) * (BINS - 1) + 0.5);
        sim_assert(bin < BINS);
        const unsigned count = ++(l->all[i].open ? bins.open : bins.ended)[bin];
        bins.most = count > bins.most ? count : bins.most;
    }
    return bins;
}

static const char *words_of(struct arena *arena, const struct lengths *l)
{
    const struct phrase span = phrase_seconds(l->simulated);
    if (l->count == 0)
        return builder_format(arena, "none in %s", span.text);
    const struct phrase half = phrase_format(", median %s, longest ", lengths_text(l, 0.5).text);
    const struct phrase open = phrase_format("; %zu lasted to the end of a run", l->open);
    return builder_format(arena, "%zu in %s%s%s%s", l->count, span.text,
                          l->count == 1 ? ": " : half.text, lengths_text(l, 1).text,
                          l->open == 0 ? "" : open.text);
}

static void write_bars(FILE *out, const char *kind, const unsigned bins[BINS], unsigned most)
{
    lane_bars(out, kind);
    for (unsigned i = 0; i < BINS; i++)
        if (bins[i] > 0)
            lane_bar(out, (i + 0.05) / BINS, (i + 0.95) / BINS,
                     fmax((double) bins[i] / most, 0.06));
    lane_bars_end(out);
}

static void write_one(struct report *r, const struct lengths *l, const struct lane_axis *axis,
                      const char *name, bool two_writers, unsigned most)
{
    const struct bins bins = count_bins(l, axis);
    lane_begin(r->out, axis, name,
               builder_format(&r->arena, "%s%s", words_of(&r->arena, l),
                              two_writers ? "; with split brain" : ""));
    write_bars(r->out, "outage", bins.ended, most);
    if (l->open > 0)
        write_bars(r->out, "open", bins.open, most);
    lane_end(r->out);
}

static void write_all(struct report *r, const struct samples *o, const struct subject *subject)
{
    double shortest = INFINITY, longest = 0;
    unsigned most = 1;
    bool open = false;
    for (uint32_t i = 0; i < r->groups.count; i++) {
        const struct lengths *l = &o->variants[i];
        open = open || l->open > 0;
        if (l->count == 0)
            continue;
        shortest = fmin(shortest, lengths_at(l, 0).value);
        longest = fmax(longest, lengths_at(l, 1).value);
    }
    struct lane_axis axis = lane_axis_for(fmin(shortest, longest), longest);
    for (uint32_t i = 0; i < r->groups.count; i++) {
        unsigned highest = count_bins(&o->variants[i], &axis).most;
        most = highest > most ? highest : most;
    }
    wording_put(r->out, &r->groups.wording, subject->opening);
    lanes_begin(r->out);
    const struct lane_axis *shown = isfinite(shortest) ? &axis : NULL;
    for (uint32_t i = 0; i < r->groups.count; i++)
        write_one(r, &o->variants[i], shown, r->groups.groups[i].name,
                  subject->flattered && harms_have(&r->harms[i], HARM_TWO_WRITERS), most);
    lanes_end(r->out, shown, subject->axis);
    fprintf(r->out,
            "<p class=\"note\">Each row is a histogram of the %ss in all runs of a variant. The "
            "highest bar stands "
            "for %s.%s%s %s</p>\n",
            subject->singular, phrase_counted(most, subject->singular).text,
            axis.logarithmic ? " The time axis is logarithmic." : "",
            open ? " Grey bars are lower bounds: the run ended first." : "", subject->remark);
}

static bool write_picture(struct report *r, enum period_kind kind, const struct subject *subject)
{
    struct samples o
        = {.report = r, .variants = arena_array(&r->arena, r->groups.count, sizeof *o.variants)};
    if (o.variants == NULL)
        return false;
    bool good = read_all(r, &o, kind);
    if (good)
        write_all(r, &o, subject);
    for (uint32_t i = 0; i < r->groups.count; i++)
        lengths_free(&o.variants[i]);
    return good;
}

bool report_outages(struct report *r)
{
    static const struct subject subject = {
        .opening = "<p>An outage is a period without a "
                   "usable leader.</p>\n",
        .axis = "outage duration",
        .singular = "outage",
        .remark = "The start of each run is left out.",
        .flattered = true,
    };
    report_section(r, "Outage durations", false);
    bool good = write_picture(r, PERIOD_OUTAGE, &subject);
    fputs("</details>\n", r->out);
    return good;
}

bool report_election_times(struct report *r)
{
    static const struct subject subject = {
        .opening
        = "<h3>Election durations</h3>\n<p>An election lasts from the first candidacy until the "
          "winner becomes leader. The previous leader may still serve meanwhile.</p>\n",
        .axis = "election duration",
        .singular = "election",
        .remark = "The start of each run is left out.",
    };
    struct subject own = subject;
    if (election_causes_mix(&r->causes))
        own.remark = "The start of each run is left out. Takeovers and transfers are included; the "
                     "table of elections by cause separates them.";
    return write_picture(r, PERIOD_REELECTION, &own);
}
