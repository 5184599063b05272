/* The report's section of alerts: the limits of the leader-election pattern, and the variants that
 * exceed them. */
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/report/report.h"
#include "analysis/runner/summary/fault_words.h"
#include "analysis/store/read/events.h"
#include "analysis/store/read/metrics.h"
#include "analysis/store/stored_overlap.h"
#include "sim/assert.h"
#include "sim/faults/fault.h"

/* A run raises an alert if its value is above (or below) the bound. The rows with `metric` NULL use
 * the elections that nobody asked for; see judge_elections(). The worst come first. */
static const struct alert {
    const char *metric, *text;
    bool above;
    double bound;
} alerts[] = {
    {"effective_split_brain_time", "split brain: two leaders can commit", true, 0},
    {"stale_writes", "late writes: a replaced leader committed", true, 0},
    {"downtime.max", "an outage longer than 10 s", true, 10},
    {"availability", "availability below 95 %", false, 0.95},
    {"election_time.max", "an election longer than 10 s", true, 10},
    {NULL, "repeated elections that no crash, stop or transfer explains", true, 1},
    {"false_failovers", "a false failover: the leader was healthy or briefly stalled", true, 0},
};

/* Its value is the part of the metric in which only one of the leaders can write. Most algorithms
 * allow this, so it gets a note instead of an alert. */
static const struct alert believer = {
    "leader_overlap_time", "a stale leader: it cannot commit, but may serve stale reads", true, 0};

struct raised { /* by one variant */
    uint64_t runs, tripped;
    double worst;
    int64_t seed, run; /* the run with the worst value */
    double duration;   /* of that run, in s */
};

struct watch {
    const struct report *report;
    const struct alert *alert;
    struct raised *raised; /* one for each variant */

    /* The run whose faults and elections are being read. */
    int64_t run, seed;
    double duration; /* s */
    uint64_t elections;
    bool expected; /* a fault has ended or moved a leadership, and no election followed yet */
};

/* `value` is what the bound limits, and `shown` is what the page shows. */
static void check_run(struct watch *w, int64_t run, int64_t seed, double value, double shown)
{
    uint32_t group = groups_of(&w->report->groups, run);
    if (group == GROUP_NONE)
        return;
    struct raised *r = &w->raised[group];
    bool above = w->alert->above;
    r->runs++;
    if (above ? value <= w->alert->bound : value >= w->alert->bound)
        return;
    r->tripped++;
    if (r->tripped == 1 || (above ? shown > r->worst : shown < r->worst)) {
        r->worst = shown;
        r->run = run;
        r->seed = seed;
        r->duration = w->duration;
    }
}

/* A run without a value raises no alert. */
static bool judge_values(struct report *r, struct watch *w)
{
    struct stored_value row;
    struct selection rows = w->alert == &believer
                                ? select_believers(r->database, &row, r->failure)
                                : select_values(r->database, w->alert->metric, &row, r->failure);
    while (selection_next(&rows)) {
        double value = isnan(row.value) ? w->alert->bound : row.value;
        if (strcmp(w->alert->metric, "effective_split_brain_time") == 0)
            value = report_writer_time(r, row.run);
        if (strcmp(w->alert->metric, "stale_writes") == 0)
            value = report_lone_late_writes(r, row.run);
        check_run(w, row.run, row.seed, value, value);
    }
    return selection_close(&rows);
}

/* ---- Elections that nobody asked for --------------------------------------------------------- */

/* True for a fault after which one election is normal, such as a crash, a stop or a transfer. */
static bool asks_for_election(const char *name)
{
    return fault_named_does(name, FAULT_CRASHES | FAULT_SHUTS_DOWN | FAULT_HANDS_OVER);
}

/* In a run shorter than an hour, a rate would be an extrapolation. The number of elections counts
 * there. */
static void end_run(struct watch *w)
{
    double hours = w->duration / 3600;
    if (w->run != 0)
        check_run(w, w->run, w->seed, (double) w->elections / (hours > 1 ? hours : 1),
                  (double) w->elections);
}

static bool judge_elections(struct report *r, struct watch *w)
{
    struct stored_happening row;
    struct selection rows = select_happenings(r->database, &row, r->failure);
    while (selection_next(&rows)) {
        if (row.run != w->run) {
            end_run(w);
            w->run = row.run;
            w->seed = row.seed;
            w->duration = row.duration;
            w->elections = 0;
            w->expected = false;
        }
        if (*row.fault != '\0') {
            w->expected = w->expected || asks_for_election(row.fault);
        } else if (row.is_election) {
            w->elections += !w->expected;
            w->expected = false;
        }
    }
    end_run(w);
    return selection_close(&rows);
}

/* ---- Writing --------------------------------------------------------------------------------- */

static struct phrase worst_of(const struct alert *alert, const struct raised *r)
{
    if (alert->metric == NULL)
        return phrase_format("%.0f in %s", r->worst, phrase_seconds(r->duration).text);
    return phrase_metric(metric_infos[metric_find(alert->metric, strlen(alert->metric))].unit,
                         r->worst);
}

/* Whether the worst value is a time that lasted to the end of its run, and so has no length. */
static bool is_open(struct report *r, const struct alert *alert, const struct raised *raised)
{
    const bool outage = alert->metric != NULL && strcmp(alert->metric, "downtime.max") == 0;
    if (!outage && (alert->metric == NULL || strcmp(alert->metric, "election_time.max") != 0))
        return false;
    double longest = 0;
    bool open = false;
    struct stored_period period;
    struct selection periods = select_periods(
        r->database, raised->run, outage ? PERIOD_OUTAGE : PERIOD_ELECTION, &period, r->failure);
    while (selection_next(&periods))
        if (period.length >= longest) {
            longest = period.length;
            open = period.open;
        }
    return selection_close(&periods) && open;
}

static void write_variant(struct report *r, FILE *out, const struct watch *w, uint32_t group)
{
    const struct raised *raised = &w->raised[group];
    fprintf(out, "<p><b>%s</b> in %" PRIu64 " of %" PRIu64 " runs; %s %s with seed %" PRId64 ": ",
            report_variant(r, group), raised->tripped, raised->runs,
            is_open(r, w->alert, raised) ? "did not end in the remaining" : "worst value",
            worst_of(w->alert, raised).text, raised->seed);
    report_repeat(r, out, "why", raised->run, w->alert->metric);
    fputs("</p>", out);
}

static void add_row(struct report *r, struct grid *g, const struct watch *w)
{
    uint32_t count = 0, entry = 0;
    for (uint32_t i = 0; i < r->groups.count; i++)
        count += w->raised[i].tripped > 0;
    const bool alarms = count > 0 && w->alert != &believer;
    struct builder b;
    wording_put(builder_open(&b, &r->arena), &r->groups.wording, w->alert->text);
    GRID_CELL(g, .text = builder_close(&b));
    GRID_CELL(g, .markup = arena_format(&r->arena, "<strong>%s</strong>",
                                        alarms      ? "ALERT"
                                        : count > 0 ? "NOTE"
                                                    : "OK"));
    FILE *out = builder_open(&b, &r->arena);
    for (uint32_t i = 0; i < r->groups.count; i++)
        if (w->raised[i].tripped > 0 && report_entry(out, entry++, count))
            write_variant(r, out, w, i);
    report_entries_end(out, count);
    GRID_CELL(g, .markup = builder_close(&b));
}

static bool add_alert(struct report *r, struct grid *g, const struct alert *alert)
{
    struct watch watch = {.report = r, .alert = alert};
    watch.raised = arena_array(&r->arena, r->groups.count, sizeof *watch.raised);
    sim_assert(alert->metric == NULL
               || metric_find(alert->metric, strlen(alert->metric)) < metric_count());
    if (!(alert->metric == NULL ? judge_elections(r, &watch) : judge_values(r, &watch)))
        return false;
    add_row(r, g, &watch);
    return !r->failure->set;
}

static void write_version_note(const struct report *r)
{
    bool overstated = false;
    for (uint32_t i = 0; i < r->groups.count; i++)
        overstated |= version_overstates_writers(r->groups.groups[i].texts[GROUP_VERSION]);
    if (overstated)
        fputs("<p class=\"note\">Runs of versions before 0.3.0 count each stale leader as split "
              "brain "
              "unless the scenario sets <code>workload.guard</code>. Repeat these runs before you "
              "act on an alert about split brain.</p>\n",
              r->out);
}

bool report_alerts(struct report *r)
{
    if (r->answer->study.kind == STUDY_OF_ELECTION)
        return true;
    struct grid g = {.arena = &r->arena, .alignment = "lll", .heading_count = 1};
    GRID_ROW(&g, "alert", "state", "variants that raise it");
    fputs("<h3>Common alert rules that would have fired</h3>\n", r->out);
    wording_put(
        r->out, &r->groups.wording,
        "<p>These thresholds ignore the cluster's timeouts, so an ordinary failover can exceed "
        "them.</p>\n");
    for (size_t i = 0; i < sizeof alerts / sizeof *alerts; i++) {
        struct alert alert = alerts[i];
        if (alert.metric != NULL && !select_usual_metric(r->database, &alert.metric, r->failure))
            return false;
        if (!add_alert(r, &g, &alert))
            return false;
    }
    if (!add_alert(r, &g, &believer))
        return false;
    grid_write_html(r->out, &g, "Alerts", "plain");
    write_version_note(r);
    fputs("<p class=\"note\">Each injected crash, kill, stop or transfer explains one election. Of "
          "the other elections, one an hour is allowed, or one in a shorter run. The metric "
          "“elections per hour” counts all elections.</p>\n",
          r->out);
    return true;
}
