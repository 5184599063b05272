#include "analysis/store/stored_sums.h"

#include <math.h>
#include <string.h>

#include "analysis/store/stored_invariants.h"
#include "sim/faults/fault.h"

/* The columns of RUN_ROWS_SUMMARY: of the table, of other tables, and of the largest storm. */
enum {
    OUTAGES = 1,
    DOWNTIME,
    LONGEST,
    AVAILABILITY,
    SLOW_START,
    MARKED_OUTAGES,
    LONGEST_MARKED,
    MARKED_CHANGES,
    STALE_LEADER,
    DOUBLE_GRANTS,
    LOST_WRITES,
    ALLOWS_SPLIT_BRAIN,
    ALLOWS_LOST_WRITES,
    ALLOWS_DOUBLE_GRANTS,
    HAS_SAFETY,
    LIVENESS,
    LIVENESS_TIME,
    EARLY_END,
    FAULT_KINDS,
    OUTAGE_TIME, /* from the first leader on; NULL if no stall was harmless */
    IS_SIMULATED,
    MARKED_FALSE_FAILOVERS,
    STORMS,
    STORM_BEGIN,
    STORM_END,
    STORM_ROUNDS,
    STORM_WON
};

static const char *const metric_names[SUMS_METRIC_COUNT] = {
    [SUMS_STARTUP_TIME] = "startup_time",
    [SUMS_FALSE_FAILOVERS] = "false_failovers",
    [SUMS_FLAPPING] = "flapping",
    [SUMS_SPURIOUS] = "spurious_elections",
    [SUMS_WRITE_OUTAGE] = "write_outage.total",
    [SUMS_LONGEST_WRITE_OUTAGE] = "write_outage.max",
    [SUMS_SPLIT_BRAIN] = "leader_overlap_time",
    [SUMS_STALE_WRITES] = "stale_writes",
};

#define ROUNDING 1e-6 /* s */

static void row_seconds(struct row *row, double seconds)
{
    row_integer(row, llround(seconds * 1e9));
}

void stored_sums_put(struct row *row, const struct problem_sums *sums)
{
    row_integer(row, (int64_t) sums->outages.count);
    row_seconds(row, sums->downtime);
    row_seconds(row, sums->outages.worst);
    row_real_number(row, sums->availability);
    row_seconds(row, sums->slow_starts.worst);
    row_integer(row, (int64_t) sums->marked_outages.count);
    row_seconds(row, sums->marked_outages.worst);
    row_integer(row, (int64_t) sums->marked_changes.count);
    row_integer(row, sums->marked_changes.runs > 0 ? (int64_t) sums->spurious.count : 0);
    row_seconds(row, sums->stale_leader_time);
    row_integer(row, (int64_t) sums->double_grants.count);
    if (sums->runs_checking_writes > 0)
        row_integer(row, (int64_t) sums->lost_writes.count);
    else
        row_null(row);
    row_integer(row, sums->allows_split_brain);
    row_integer(row, sums->allows_lost_writes);
    const struct invariant_coverage coverage = problem_sums_coverage(sums);
    row_integer(row, coverage.has_safety);
    row_fixed_text(row, liveness_state_names[coverage.liveness]);
    row_integer(row, coverage.time);
}

static uint64_t count_at(const struct database_row *row, int column)
{
    return (uint64_t) row_number(row, column);
}

static double seconds_at(const struct database_row *row, int column)
{
    return row_real(row, column) / 1e9;
}

static struct incidence counted(const struct database_row *row, int column, uint64_t seed)
{
    return incidence_of(count_at(row, column), (double) count_at(row, column), seed);
}

/* Users can edit a database, so the text may name no state. */
static struct invariant_coverage coverage_at(const struct database_row *row)
{
    struct invariant_coverage coverage
        = {.has_safety = row_number(row, HAS_SAFETY) != 0, .time = row_number(row, LIVENESS_TIME)};
    const char *name = row_text(row, LIVENESS);
    for (unsigned state = 0; name != NULL && state < LIVENESS_STATE_COUNT; state++)
        if (strcmp(name, liveness_state_names[state]) == 0)
            coverage.liveness = state;
    return coverage;
}

/* `kinds` are names of faults, with commas between them; or NULL. */
static bool names_degradation(const char *kinds)
{
    for (const char *at = kinds; at != NULL && *at != '\0'; at += strspn(at, ",")) {
        const size_t length = strcspn(at, ",");
        for (uint32_t i = 0; fault_kinds[i] != NULL; i++) {
            const char *name = fault_kinds[i]->name;
            if (problem_is_degradation(i) && strlen(name) == length
                && memcmp(name, at, length) == 0)
                return true;
        }
        at += length;
    }
    return false;
}

/* A run without a value adds nothing to a sum. */
static double summand(struct run_metric metric)
{
    return isnan(metric.value) ? 0 : metric.value;
}

/* Users can edit a database, so the value may fit no integer. */
static struct incidence counted_metric(struct run_metric metric, uint64_t seed)
{
    const uint64_t count = (uint64_t) fmin(fmax(summand(metric), 0), (double) INT64_MAX);
    return incidence_of(count, (double) count, seed);
}

bool stored_sums_open(struct stored_sums *reader, struct database *d, struct failure *failure)
{
    *reader = (struct stored_sums){0};
    bool good = run_rows_open(&reader->summaries, d, RUN_ROWS_SUMMARY, NULL, failure)
                && run_rows_open(&reader->excused, d, RUN_ROWS_EXCUSED, NULL, failure);
    for (unsigned i = 0; good && i < SUMS_METRIC_COUNT; i++)
        good = run_rows_open(&reader->metrics[i], d, RUN_ROWS_METRIC, metric_names[i], failure);
    return good;
}

struct problem_sums stored_sums_next(struct stored_sums *reader, int64_t run, uint64_t seed)
{
    const struct database_row *row = run_rows_next(&reader->summaries, run);
    if (row == NULL)
        return (struct problem_sums){0};
    struct run_metric metrics[SUMS_METRIC_COUNT];
    for (unsigned i = 0; i < SUMS_METRIC_COUNT; i++)
        metrics[i] = run_rows_metric(&reader->metrics[i], run);
    if (isnan(metrics[SUMS_FALSE_FAILOVERS].value)) /* a run before schema 14 */
        metrics[SUMS_FALSE_FAILOVERS] = metrics[SUMS_SPURIOUS];
    const bool times_writes = !isnan(metrics[SUMS_WRITE_OUTAGE].value);
    const bool has_outage = count_at(row, OUTAGES) > 0 || row_number(row, DOWNTIME) > 0;
    struct problem_sums p = {
        .runs = 1,
        .storms = incidence_of(count_at(row, STORMS), (double) count_at(row, STORM_ROUNDS), seed),
        .largest_storm
        = {row_number(row, STORM_BEGIN), row_number(row, STORM_END),
           (uint32_t) count_at(row, STORM_ROUNDS), (uint32_t) count_at(row, STORM_WON)},
        .outages = {has_outage, count_at(row, OUTAGES), seconds_at(row, LONGEST), seed},
        .downtime = seconds_at(row, DOWNTIME),
        .availability = row_real(row, AVAILABILITY),
        .slow_starts
        = incidence_of(row_number(row, SLOW_START) > 0, seconds_at(row, SLOW_START), seed),
        .marked_outages
        = incidence_of(count_at(row, MARKED_OUTAGES), seconds_at(row, LONGEST_MARKED), seed),
        .marked_changes = counted(row, MARKED_CHANGES, seed),
        .false_failovers = counted_metric(metrics[SUMS_FALSE_FAILOVERS], seed),
        .marked_false_failovers = counted(row, MARKED_FALSE_FAILOVERS, seed),
        .spurious = counted_metric(metrics[SUMS_SPURIOUS], seed),
        .stale_writes = counted_metric(metrics[SUMS_STALE_WRITES], seed),
        .is_stored = true,
        .has_stalls = !row_is_null(row, OUTAGE_TIME)
                      && seconds_at(row, DOWNTIME) > seconds_at(row, OUTAGE_TIME) + ROUNDING,
        .never_led = !has_outage && row_real(row, AVAILABILITY) == 0,
        .startup_time = summand(metrics[SUMS_STARTUP_TIME]),
        .runs_timing_writes = times_writes,
        .write_outage = summand(metrics[SUMS_WRITE_OUTAGE]),
        .write_outage_is_open = metrics[SUMS_LONGEST_WRITE_OUTAGE].is_open,
        .longest_write_outage = summand(metrics[SUMS_LONGEST_WRITE_OUTAGE]),
        .has_degradation = names_degradation(row_text(row, FAULT_KINDS)),
        .ended_early = incidence_of(!row_is_null(row, EARLY_END), seconds_at(row, EARLY_END), seed),
        .hides_split_brain
        = row_number(row, IS_SIMULATED) != 0 && isnan(metrics[SUMS_SPLIT_BRAIN].value),
        .stale_leader_time = seconds_at(row, STALE_LEADER),
        .double_grants = counted(row, DOUBLE_GRANTS, seed),
        .runs_checking_writes = !row_is_null(row, LOST_WRITES),
        .lost_writes = counted(row, LOST_WRITES, seed),
        .allows_split_brain = row_number(row, ALLOWS_SPLIT_BRAIN) != 0,
        .allows_double_grants = row_number(row, ALLOWS_DOUBLE_GRANTS) != 0,
        .allows_lost_writes = row_number(row, ALLOWS_LOST_WRITES) != 0};
    /* Runs before 0.15.0 have no such metric, but more marked elections than false failovers. */
    const bool flaps = summand(metrics[SUMS_FLAPPING]) > 0
                       || p.marked_changes.count > p.marked_false_failovers.count;
    if (flaps)
        p.flapping = p.marked_changes;
    problem_sums_cover(&p, coverage_at(row));
    p.excused = stored_invariants_next(&reader->excused, run, seed);
    return p;
}

bool stored_sums_close(struct stored_sums *reader, struct failure *failure)
{
    bool good = run_rows_close(&reader->summaries, failure);
    good = run_rows_close(&reader->excused, failure) && good;
    for (unsigned i = 0; i < SUMS_METRIC_COUNT; i++)
        good = run_rows_close(&reader->metrics[i], failure) && good;
    return good;
}
