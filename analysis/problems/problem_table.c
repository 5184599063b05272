#include "analysis/problems/problem_table.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/problems/words.h"
#include "analysis/record/labels.h"
#include "scenarios/language/text/wording.h"

#define KEY(name, key, label) key,
#define LABEL(name, key, label) label,
const char *const problem_keys[] = {PROBLEM_TOPICS(KEY)};
const char *const problem_labels[] = {PROBLEM_TOPICS(LABEL)};

#define HIDDEN_STEP_DOWNS "the log does not show every step-down"
#define ADD_WORKLOAD "add `workload: {interval: 100ms}`"
#define START_SHARE_MIN 0.1 /* of the downtime; a shorter start hardly changes the availability */

struct row_writer {
    struct arena *arena;
    FILE *out;
    const struct wording *wording;
    const struct problems *problems;
    const struct problem_sums *sums;
    struct problem_row row;
};

#define SAY(w, ...) wording_print((w)->out, (w)->wording, __VA_ARGS__)

static bool is_single(const struct row_writer *w)
{
    return w->problems->runs == 1;
}

static void mark(struct row_writer *w, uint64_t runs, uint64_t seed)
{
    w->row.runs = runs;
    w->row.seed = seed;
}

static void say_runs(const struct row_writer *w, uint64_t runs)
{
    SAY(w, "in %s of %s", phrase_count(runs).text, phrase_counted(w->problems->runs, "run").text);
}

/* " (seed 7)", unless there is only one run. */
static struct phrase seed_of(const struct row_writer *w, uint64_t seed)
{
    if (is_single(w))
        return (struct phrase){""};
    return phrase_format(" (seed %" PRIu64 ")", seed);
}

/* A count of one run, or the mean of many. */
static struct phrase per_run(const struct row_writer *w, uint64_t count)
{
    const double mean = (double) count / (double) w->problems->runs;
    if (is_single(w))
        return phrase_count(count);
    return phrase_format(mean < 100 ? "%.3g per run" : "%.0f per run", mean);
}

/* The mean, unless the number of runs implies it. */
static void say_mean(const struct row_writer *w, const struct incidence *incidence)
{
    if (!is_single(w) && incidence->count > incidence->runs)
        SAY(w, "; %s", per_run(w, incidence->count).text);
}

static struct phrase time_per_run(const struct row_writer *w, double seconds)
{
    return phrase_format("%s%s", phrase_seconds(seconds / (double) w->problems->runs).text,
                         is_single(w) ? "" : " per run");
}

static const char *none(const struct row_writer *w)
{
    return w->sums->ended_early.runs > 0 ? "none so far" : "none";
}

/* ---- Safety ---------------------------------------------------------------------------------- */

static struct phrase obstacle_words(const struct row_writer *w, enum liveness_state state)
{
    static const char *const obstacles[LIVENESS_STATE_COUNT]
        = {[LIVENESS_NO_SETTLE] = "it needs `settle`",
           [LIVENESS_ENDED_EARLY] = "the run ended early",
           [LIVENESS_MANUAL] = "campaigns are manual",
           [LIVENESS_FILTERED] = "a fault with `only` lasts to the end",
           [LIVENESS_LOSSY] = "the network loses over 2 %, or long bursts",
           [LIVENESS_EXCUSED] = "the faults broke an assumption of the algorithm",
           [LIVENESS_PARTIAL_GRAPH] = "`heal: core` may leave the topology disconnected"};
    const sim_ns time = w->sums->liveness_time[state];
    if (state == LIVENESS_TOO_SHORT)
        return phrase_format("it needs `settle: %.0fs`", ceil((double) time / 1e9));
    if (state == LIVENESS_SLOW)
        return phrase_format("latency plus disk sync is too long, up to %s",
                             phrase_time(time).text);
    return phrase_format("%s", obstacles[state]);
}

/* Names the most frequent obstacle from `first` on. */
static void say_unchecked_liveness(struct row_writer *w, enum liveness_state first)
{
    const uint64_t *runs = w->sums->liveness;
    enum liveness_state usual = first;
    uint64_t unchecked = 0;
    for (enum liveness_state state = first; state < LIVENESS_STATE_COUNT; state++) {
        unchecked += runs[state];
        usual = runs[state] > runs[usual] ? state : usual;
    }
    if (unchecked == 0)
        return;
    struct phrase share = {""};
    if (unchecked < w->problems->runs)
        share = phrase_format(" in %s of %s", phrase_count(unchecked).text,
                              phrase_counted(w->problems->runs, "run").text);
    const bool has_others = runs[usual] < unchecked;
    const struct phrase obstacle = obstacle_words(w, usual);
    SAY(w, "; liveness not checked%s%s%s", share.text, has_others ? "; most often, " : ": ",
        obstacle.text);
    w->row.unchecked = arena_format(w->arena, "liveness%s (%s%s)", share.text,
                                    has_others ? "most often, " : "", obstacle.text);
}

static bool may_end_without_leader(const struct row_writer *w)
{
    const struct problem *of = w->problems->of;
    const bool is_down = of[PROBLEM_OUTAGE].remaining > 0 || of[PROBLEM_STAYS_DOWN].remaining > 0;
    return is_down || w->sums->never_led > 0;
}

/* A scenario without `settle` has not asked for liveness. That is only worth a remark if the
 * algorithm declares nothing else, and only matters if a run ends without a usable leader. */
static void say_coverage(struct row_writer *w)
{
    const struct problem_sums *p = w->sums;
    const bool is_known = p->runs == w->problems->runs;
    if (!is_known || p->runs_with_safety + p->liveness[LIVENESS_CHECKED] > 0) {
        SAY(w, p->excused.violated_runs > 0 ? "only excused violations" : "none violated");
        say_unchecked_liveness(w, LIVENESS_NO_SETTLE + 1);
    } else if (p->liveness[LIVENESS_UNDECLARED] == p->runs) {
        SAY(w, "none declared, so none checked");
    } else {
        SAY(w, "no safety invariant declared");
        say_unchecked_liveness(w, LIVENESS_NO_SETTLE);
        if (p->liveness[LIVENESS_NO_SETTLE] == p->runs && !may_end_without_leader(w))
            w->row.unchecked = NULL;
    }
}

static void write_invariants(struct row_writer *w)
{
    const struct problem *h = &w->problems->of[PROBLEM_VIOLATION];
    mark(w, h->runs, h->seed);
    if (h->runs == 0) {
        say_coverage(w);
    } else if (is_single(w)) {
        SAY(w, "%s%s at %s", phrase_counted(h->count, "violation").text,
            h->count > 1 ? ", the first" : "", phrase_instant(h->at).text);
    } else {
        SAY(w, "violated ");
        say_runs(w, h->runs);
        SAY(w, "; first with seed %" PRIu64, h->seed);
    }
    const char *excused = excused_words(w->arena, &w->sums->excused);
    if (excused != NULL)
        fprintf(w->out, "\n%s", excused);
}

/* No guard helps against the design, or against an algorithm that violates its invariants. */
static void say_guard(const struct row_writer *w, const struct problem *h)
{
    if (h->by_design || problems_have(w->problems, PROBLEM_VIOLATION))
        return;
    if (w->row.topic == TOPIC_LOST_WRITES && w->sums->skips_quorum)
        SAY(w, "\nwith this `workload.guard`, no quorum acknowledges them"
               "\nif they go outside the cluster, write `acknowledged_by: resource` instead");
}

static void say_overlaps(const struct row_writer *w, const struct problem *h)
{
    const struct phrase longest = phrase_seconds(problem_worst_length(h));
    /* The times include the delays of late writes, during which no second leader acted. */
    if (!is_single(w))
        SAY(w, "longest %s%s%s", h->stale_incidents > 0 ? "overlap or late write " : "",
            longest.text, seed_of(w, h->seed).text);
    else if (h->stale_incidents > 0)
        SAY(w, "two leaders could commit in %s; with the delays of late writes, %s in all",
            phrase_counted(h->count - h->stale_incidents, "period").text,
            phrase_seconds(h->seconds).text);
    else if (h->count == 1)
        SAY(w, "two leaders could commit for %s, from %s", longest.text, phrase_time(h->at).text);
    else
        SAY(w, "two leaders could commit for %s in %s, longest %s", phrase_seconds(h->seconds).text,
            phrase_counted(h->count, "period").text, longest.text);
    if (h->unfinished > 0)
        SAY(w, is_single(w) ? ", until the end" : "; some last until the end");
    if (h->by_design)
        wording_put(w->out, w->wording, phrase_format("\nby design: %s", problem_design(h)).text);
}

static void say_split_brain(const struct row_writer *w, const struct problem *h)
{
    if (!is_single(w)) {
        say_runs(w, h->runs);
        SAY(w, "; ");
    }
    if (problems_have_overlap(w->problems))
        say_overlaps(w, h);
    else
        SAY(w, "a delayed old leader wrote up to %s after the new one began%s",
            phrase_seconds(h->longest).text, seed_of(w, h->seed).text);
    if (h->stale_writes > 0)
        SAY(w, "\nlate stale writes: %s", per_run(w, h->stale_writes).text);
}

static void write_split_brain(struct row_writer *w)
{
    const struct problem *h = &w->problems->of[PROBLEM_SPLIT_BRAIN];
    if (h->runs > 0) {
        mark(w, h->runs, h->seed);
        say_split_brain(w, h);
        say_guard(w, h);
    } else if (w->sums->hides_split_brain) {
        SAY(w, "not measured, because " HIDDEN_STEP_DOWNS);
        w->row.unchecked = LABEL_SPLIT_BRAIN " (" HIDDEN_STEP_DOWNS ")";
    } else if (w->sums->stale_leader_time > 0) {
        SAY(w, "none; a stale leader acted for %s, but could not commit",
            time_per_run(w, w->sums->stale_leader_time).text);
    } else {
        SAY(w, "%s", none(w));
    }
    if (w->row.runs == 0 && w->sums->handover_time > 0)
        SAY(w, "; handover overlaps took %s", time_per_run(w, w->sums->handover_time).text);
    if (w->sums->allows_split_brain)
        w->row.missing_expectation = "split_brain == 0";
}

static void write_double_grants(struct row_writer *w)
{
    const struct incidence *grants = &w->sums->double_grants;
    mark(w, grants->runs, grants->seed);
    SAY(w, "two clients held the lock at once");
    if (is_single(w)) {
        SAY(w, ", after %s", phrase_counted(grants->count, "grant").text);
    } else {
        SAY(w, " ");
        say_runs(w, grants->runs);
        SAY(w, "%s", seed_of(w, grants->seed).text);
    }
    if (w->sums->allows_double_grants)
        w->row.missing_expectation = "double_grants == 0";
}

static void write_lost_writes(struct row_writer *w)
{
    const struct problem *h = &w->problems->of[PROBLEM_LOST_WRITES];
    const struct incidence *lost = &w->sums->lost_writes;
    const bool is_counted = lost->runs >= h->runs;
    mark(w, is_counted ? lost->runs : h->runs, is_counted ? lost->seed : h->seed);
    if (w->row.runs == 0) {
        SAY(w, "%s", none(w));
        if (w->sums->runs_checking_writes < w->problems->runs) {
            SAY(w, "; measured only ");
            say_runs(w, w->sums->runs_checking_writes);
        }
        return;
    }
    if (!is_single(w)) {
        say_runs(w, w->row.runs);
        SAY(w, "; up to ");
    }
    if (is_counted)
        SAY(w, "%s", phrase_counted((uint64_t) lost->worst, "acknowledged write").text);
    else
        SAY(w, "%s of acknowledged writes", phrase_seconds(h->longest).text);
    SAY(w, "%s%s", seed_of(w, w->row.seed).text,
        h->by_design ? "\nby design: replication is asynchronous" : "");
    say_guard(w, h);
    if (w->sums->allows_lost_writes)
        w->row.missing_expectation = "lost_writes == 0";
}

/* ---- Liveness -------------------------------------------------------------------------------- */

static void say_early_end(const struct row_writer *w)
{
    const struct incidence *early = &w->sums->ended_early;
    if (is_single(w))
        SAY(w, "unknown: the run ended early");
    else
        SAY(w, "unknown: %s ended early, by %s%s", phrase_counted(early->runs, "run").text,
            phrase_seconds(early->worst).text, seed_of(w, early->seed).text);
}

static void write_storms(struct row_writer *w)
{
    const struct incidence *storms = &w->sums->storms;
    const struct storm_row *largest = &w->sums->largest_storm;
    mark(w, storms->runs, storms->seed);
    if (storms->runs == 0) {
        if (w->sums->runs < w->problems->runs)
            SAY(w, "not measured: stored before 0.7.0, or from logs");
        else if (w->sums->ended_early.runs > 0)
            say_early_end(w);
        else
            SAY(w, "none");
        return;
    }
    if (!is_single(w)) {
        say_runs(w, storms->runs);
        SAY(w, "; largest %s%s", phrase_counted(largest->rounds, "round").text,
            seed_of(w, storms->seed).text);
        say_mean(w, storms);
        return;
    }
    if (storms->count > 1)
        SAY(w, "%s, the largest ", phrase_count(storms->count).text);
    SAY(w, "from %s: %s, %s won", phrase_period(largest->begin, largest->end).text,
        phrase_counted(largest->rounds, "round").text,
        largest->won == 0 ? "none" : phrase_count(largest->won).text);
}

/* An outage that lasts to the end of its run has only a lower bound. */
static const char *bound_of(const struct row_writer *w, double length)
{
    const struct problem *of = w->problems->of;
    const double open = fmax(of[PROBLEM_OUTAGE].remaining, of[PROBLEM_STAYS_DOWN].remaining);
    return open > 0 && open > length - 1e-9 ? "≥ " : "";
}

/* Whether the text must say that the availability includes the start. */
static bool start_matters(const struct problem_sums *p)
{
    return p->downtime > 0 && p->startup_time > START_SHARE_MIN * p->downtime;
}

static void say_availability(const struct row_writer *w)
{
    const struct problem_sums *p = w->sums;
    const bool lacks_only_start = p->downtime == 0 && p->startup_time > 0;
    SAY(w, "; " LABEL_AVAILABILITY " ");
    if (p->ended_early.runs > 0)
        say_early_end(w);
    else
        SAY(w, "%s%s", phrase_metric(UNIT_RATIO, p->availability / (double) p->runs).text,
            lacks_only_start || start_matters(p) ? " (including start-up)" : "");
}

static void say_outages(const struct row_writer *w)
{
    const struct problem_sums *p = w->sums;
    const bool has_led_for_no_time = p->availability == 0 && p->never_led < p->runs;
    if (p->outages.runs == 0 && has_led_for_no_time)
        SAY(w, "not measured: each leadership ended in the instant in which it began");
    else if (p->outages.runs == 0)
        SAY(w, p->availability == 0 ? "never had a usable leader" : "none after the start");
    else
        SAY(w, "%s%s%s%s", bound_of(w, 0),
            phrase_seconds(p->downtime / (double) (p->runs - p->never_led)).text,
            is_single(w) ? "" : " per run", p->never_led > 0 ? " with a leader" : "");
    if (is_single(w) && p->outages.count > 0)
        SAY(w, " in %s", phrase_counted(p->outages.count, "outage").text);
    if (is_single(w) && p->has_stalls)
        SAY(w, " %s %s", p->outages.count > 0 ? "and" : "in",
            p->stalls > 0 ? phrase_counted(p->stalls, "stall").text : "some stalls");
    if (p->outages.runs > 0 && (p->outages.worst < p->downtime || !is_single(w)))
        SAY(w, ", longest %s%s%s%s", is_single(w) ? "" : "outage ", bound_of(w, p->outages.worst),
            phrase_seconds(p->outages.worst).text, seed_of(w, p->outages.seed).text);
    say_availability(w);
    if (p->slow_starts.runs > 0)
        SAY(w, "\nthe start took %s%s%s", is_single(w) ? "" : "up to ",
            phrase_seconds(p->slow_starts.worst).text, seed_of(w, p->slow_starts.seed).text);
}

static void say_total(const struct row_writer *w, const char *what, double total, double longest,
                      bool is_open)
{
    SAY(w, "%s %s%s", what, is_open ? "≥ " : "", time_per_run(w, total).text);
    if (longest > 0 && (total - longest > 1e-9 || !is_single(w)))
        SAY(w, ", longest %s%s%s", is_single(w) ? "" : "outage ",
            is_open ? bound_of(w, longest) : "", phrase_seconds(longest).text);
}

/* For runs that lack the metrics. */
static void say_time_down(const struct row_writer *w, const char *what)
{
    const struct problem *all = &w->problems->of[PROBLEM_OUTAGE],
                         *down = &w->problems->of[PROBLEM_STAYS_DOWN];
    say_total(w, what, problems_time_down(w->problems),
              fmax(problem_worst_length(all), problem_worst_length(down)),
              all->remaining + down->remaining > 0);
}

static void say_writes(struct row_writer *w)
{
    const struct problem_sums *p = w->sums;
    if (!w->problems->of_writes) {
        if (p->has_degradation) {
            SAY(w, "\nwrites were not measured; " ADD_WORKLOAD);
            w->row.unchecked = "writes (" ADD_WORKLOAD ")";
        }
    } else if (p->runs_timing_writes < p->runs) {
        if (problems_time_down(w->problems) > 0)
            say_time_down(w, "\nno successful write for");
    } else if (p->write_outage > 0) {
        say_total(w, "\n" LABEL_WRITE_OUTAGE, p->write_outage, p->longest_write_outage,
                  p->write_outage_is_open);
    }
}

static void say_work(const struct row_writer *w)
{
    const struct problem_sums *p = w->sums;
    if (p->hang_time + p->warm_up_time > 0 && p->availability == 0)
        SAY(w, "\nno leader ever worked");
    if (p->hang_time > 0)
        SAY(w, "\ndowntime with a hung leader: %s", time_per_run(w, p->hang_time).text);
    if (p->warm_up_time > 0)
        SAY(w, "\ndowntime during warm-ups: %s", time_per_run(w, p->warm_up_time).text);
    if (p->watchdog_kills > 0)
        SAY(w, "\nleaders killed by the watchdog: %s", per_run(w, p->watchdog_kills).text);
    if (p->kills_in_warm_up > 0)
        SAY(w, "; during their warm-up: %s", per_run(w, p->kills_in_warm_up).text);
}

static void write_downtime(struct row_writer *w)
{
    const struct incidence *marked = &w->sums->marked_outages;
    const struct problem *all = &w->problems->of[PROBLEM_OUTAGE],
                         *down = &w->problems->of[PROBLEM_STAYS_DOWN];
    const bool is_measured = w->sums->runs == w->problems->runs;
    if (marked->runs >= down->runs)
        mark(w, marked->runs, marked->seed);
    else
        mark(w, down->runs, down->seed);
    if (is_measured)
        say_outages(w);
    else if (all->runs > 0)
        say_time_down(w,
                      w->problems->of_writes ? "no successful write for" : "no usable leader for");
    else
        SAY(w, "no outage that ended");
    if (is_measured)
        say_writes(w);
    struct builder b;
    struct row_writer of_work = *w;
    of_work.out = builder_open(&b, w->arena);
    say_work(&of_work);
    w->row.work = builder_close(&b);
    fputs(w->row.work, w->out);
    if (down->runs > 0) {
        SAY(w, "\n");
        problem_write(w->out, w->wording, w->problems, PROBLEM_STAYS_DOWN);
    } else if (all->unfinished > 0) {
        SAY(w, "\n%s ended during an outage", is_single(w) ? "the run" : "some runs");
    }
    if (marked->runs > down->runs && !is_single(w)) {
        SAY(w, "\ntoo long or too frequent ");
        say_runs(w, marked->runs);
        SAY(w, "%s", marked->seed == w->sums->outages.seed ? "" : seed_of(w, marked->seed).text);
    }
}

static void say_elections(const struct row_writer *w, const char *what,
                          const struct incidence *elections)
{
    fputc('\n', w->out);
    wording_put(w->out, w->wording, what);
    if (is_single(w)) {
        SAY(w, ": %s", phrase_count(elections->count).text);
        return;
    }
    SAY(w, " ");
    say_runs(w, elections->runs);
    SAY(w, "; up to %.0f%s", elections->worst, seed_of(w, elections->seed).text);
    say_mean(w, elections);
}

static void write_leader_changes(struct row_writer *w)
{
    const struct problem *h = &w->problems->of[PROBLEM_LEADER_CHANGES];
    const struct problem_sums *p = w->sums;
    const uint64_t moves = h->count - h->same_leader;
    mark(w, p->marked_changes.runs, p->marked_changes.seed);
    SAY(w, "%s", moves == 0 ? none(w) : per_run(w, moves).text);
    if (h->same_leader > 0)
        SAY(w, "; re-elections of the same leader: %s", per_run(w, h->same_leader).text);
    if (p->false_failovers.runs > 0)
        say_elections(w, LABEL_FALSE_FAILOVERS, &p->false_failovers);
    if (p->flapping.runs > 0)
        say_elections(w, "elections that count as flapping", &p->flapping);
}

/* ---- The table ------------------------------------------------------------------------------- */

static struct problem_row problem_row_of(struct arena *arena, const struct wording *wording,
                                         const struct problems *problems,
                                         const struct problem_sums *sums, enum problem_topic topic)
{
    static void (*const writers[TOPIC_COUNT])(struct row_writer *)
        = {[TOPIC_INVARIANTS] = write_invariants,
           [TOPIC_SPLIT_BRAIN] = write_split_brain,
           [TOPIC_DOUBLE_GRANTS] = write_double_grants,
           [TOPIC_LOST_WRITES] = write_lost_writes,
           [TOPIC_STORMS] = write_storms,
           [TOPIC_DOWNTIME] = write_downtime,
           [TOPIC_LEADER_CHANGES] = write_leader_changes};
    struct builder b;
    struct row_writer w
        = {arena, builder_open(&b, arena), wording, problems, sums, {.topic = topic}};
    writers[topic](&w);
    w.row.text = builder_close(&b);
    char label[WORDING_TEXT_MAX];
    w.row.label = arena_format(arena, "%s", wording_text(label, wording, problem_labels[topic]));
    return w.row;
}

struct problem_table problem_table_of(struct arena *arena, const struct wording *wording,
                                      const struct problems *problems,
                                      const struct problem_sums *sums)
{
    sim_assert(problems->runs > 0);
    struct problem_table table
        = {.runs = problems->runs, .excused = sums->excused, .problems = *problems, .sums = *sums};
    const bool measures_writes
        = sums->runs_checking_writes > 0 || problems_have(problems, PROBLEM_LOST_WRITES);
    for (unsigned topic = 0; topic < TOPIC_COUNT; topic++) {
        if (topic == TOPIC_LOST_WRITES && !measures_writes)
            continue;
        if (topic == TOPIC_DOUBLE_GRANTS && sums->double_grants.runs == 0)
            continue;
        const struct problem_row row = problem_row_of(arena, wording, problems, sums, topic);
        const unsigned at = row.runs > 0 ? table.problem_count++ : table.count;
        memmove(&table.rows[at + 1], &table.rows[at], (table.count++ - at) * sizeof row);
        table.rows[at] = row;
    }
    return table;
}

struct problem_table problem_table_of_run(struct arena *arena, const struct run_record *record)
{
    const struct problems problems = problems_of(record, 0);
    const struct problem_sums sums = problem_sums_of(record, &problems);
    return problem_table_of(arena, &record->scenario->wording, &problems, &sums);
}

enum problem_topic summary_worst_topic(const struct problem_table *table)
{
    return table->problem_count > 0 ? table->rows[0].topic : TOPIC_COUNT;
}

const struct problem_row *summary_row_of(const struct problem_table *table,
                                         enum problem_topic topic)
{
    for (unsigned i = 0; i < table->count; i++)
        if (table->rows[i].topic == topic)
            return &table->rows[i];
    return NULL;
}

const struct problem_row *problems_unmarked_row(const struct problem_table *table,
                                                const struct problems *problems)
{
    return summary_row_of(table, problems_have(problems, PROBLEM_OUTAGE) ? TOPIC_DOWNTIME
                                                                         : TOPIC_LEADER_CHANGES);
}
