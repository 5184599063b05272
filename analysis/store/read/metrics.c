#include "analysis/store/read/metrics.h"
#include "analysis/store/earlier_metrics.h"

#include <sqlite3.h>
#include <string.h>

#include "analysis/store/earlier_metrics.h"
#include "analysis/store/election_view.h"
#include "analysis/store/read/kept_values.h"
#include "sim/faults/fault.h"
#include "sim/observe/metric_traits.h"

/* CROSS JOIN makes SQLite go through the runs and look up their rows by key, without sorting. */
struct selection select_values(struct database *d, const char *metric, struct stored_value *row,
                               struct failure *failure)
{
    struct selection kept;
    if (kept_values_select(d, metric, row, &kept))
        return kept;
    selected_columns columns
        = {INTO(&row->run, "run_id"), INTO(&row->seed, "seed"), INTO(&row->value, "value"),
           INTO(&row->open, "at_least"), INTO(&row->duration, "duration_ns / 1e9")};
    return selection_open(
        d, columns, ALL_RUNS, failure,
        "run CROSS JOIN metric ON run.id = run_id WHERE metric.name = %Q ORDER BY run.id", metric);
}

/* The leader is lost at the end of the run, and no election has the row for that time. Runs before
 * 0.8.0 did not store when; the start of their last outage is the nearest time. `run` must come
 * first in the join; otherwise SQLite searches the elections for every outage. */
#define OR_VACANCY(unless)                                                                         \
    " UNION ALL SELECT run_id, end_vacant_ns, NULL FROM conclave_summary"                          \
    " WHERE end_vacant_ns IS NOT NULL"                                                             \
    " UNION ALL SELECT run_id, begin_ns, NULL FROM run CROSS JOIN outage o ON id = run_id"         \
    " WHERE id NOT IN (SELECT run_id FROM conclave_summary WHERE has_periods)"                     \
    " AND number > 0 AND end_ns = duration_ns AND NOT EXISTS (SELECT 1 FROM election e"            \
    " WHERE e.run_id = o.run_id AND (" unless "))"

#define WRITE_OUTAGES                                                                              \
    "SELECT run_id, begin_ns AS since, CASE WHEN NOT open THEN end_ns END AS till"                 \
    " FROM conclave_write_outage"

/* Each query has the columns run_id, since and till. A time that has not ended has no `till`.
 * metric_visit_samples() defines the times, and the test `stored_samples` compares them. */
static const struct sampled {
    unsigned family, statistics;
    const char *times;
} sampled[] = {
    {FAMILY_ELECTION_TIME, STATISTIC_OF_SAMPLES,
     "SELECT run_id, started_ns AS since, decided_ns AS till FROM election"
     " WHERE outcome <> 'failed'"},
    {FAMILY_REELECTION_TIME, STATISTIC_OF_SAMPLES,
     "SELECT run_id, started_ns AS since, decided_ns AS till FROM election"
     " WHERE outcome <> 'failed' AND trigger IS NOT 'startup'"},
    {FAMILY_DETECTION_TIME, STATISTIC_OF_SAMPLES,
     "SELECT run_id, vacant_ns AS since, started_ns AS till FROM election e"
     " WHERE started_ns >= vacant_ns AND " ELECTION_IS_FAILOVER OR_VACANCY(
         "outcome = 'open' OR started_ns >= begin_ns")},
    {FAMILY_DOWNTIME, STATISTIC_OF_SAMPLES,
     "SELECT run_id, begin_ns AS since,"
     " CASE WHEN NOT ifnull(open, end_ns = duration_ns) THEN end_ns END AS till"
     " FROM outage CROSS JOIN run ON id = run_id WHERE number > 0"},
    {FAMILY_FAILOVER_TIME, STATISTIC_OF_SAMPLES,
     "SELECT run_id, vacant_ns AS since, decided_ns AS till FROM election e"
     " WHERE outcome <> 'failed' AND " ELECTION_IS_FAILOVER OR_VACANCY(
         "outcome = 'open' AND vacant_ns IS NOT NULL")},
    /* The maximum needs no samples, so runs before 0.8.0 have it, too. */
    {FAMILY_WRITE_OUTAGE, STATISTIC_MEAN | STATISTIC_PERCENTILES, WRITE_OUTAGES},
};

static const struct sampled *sampled_of(const char *metric)
{
    const struct metric_traits traits = metric_traits_in(metric);
    for (size_t i = 0; i < sizeof sampled / sizeof *sampled; i++)
        if (traits.family == sampled[i].family && (traits.statistic & sampled[i].statistics) != 0)
            return &sampled[i];
    return NULL;
}

bool metric_is_sampled(const char *metric)
{
    return sampled_of(metric) != NULL;
}

bool select_samples(struct database *d, const char *metric, struct stored_value *row,
                    struct selection *samples, struct failure *failure)
{
    const struct sampled *kind = sampled_of(metric);
    if (kind == NULL)
        return false;
    selected_columns columns = {INTO(&row->run, "run_id"), INTO(&row->seed, "seed"),
                                INTO(&row->value, "(ifnull(till, duration_ns) - since) / 1e9"),
                                INTO(&row->open, "till IS NULL")};
    *samples = selection_open(d, columns, ALL_RUNS, failure,
                              "(%s) CROSS JOIN run ON id = run_id ORDER BY run_id", kind->times);
    return true;
}

struct selection select_open_samples(struct database *d, const char *metric,
                                     struct stored_value *row, struct failure *failure)
{
    const struct sampled *kind = sampled_of(metric);
    sim_assert(kind != NULL);
    selected_columns columns
        = {INTO(&row->run, "run_id"), INTO(&row->value, "(duration_ns - since) / 1e9")};
    return selection_open(d, columns, ALL_RUNS, failure,
                          "(%s) CROSS JOIN run ON id = run_id WHERE till IS NULL", kind->times);
}

/* Runs before 0.9.0 did not record the losses of the leader. They get their failovers that ended,
 * and one of unknown length wherever one can have been cut off. */
/* clang-format off */
#define IS_OLD "version GLOB '0.[1-8].*'"
#define OF_OLD_RUNS(table) " FROM run CROSS JOIN " table " ON id = run_id WHERE " IS_OLD
#define NO_WIN_DURING(row)                                                                         \
    " NOT EXISTS (SELECT 1 FROM election e WHERE e.run_id = id AND e.outcome = 'won'"              \
    " AND decided_ns BETWEEN " row ".begin_ns AND " row ".end_ns)"
#define OF_UNKNOWN_LENGTH                                                                          \
    " UNION ALL SELECT run_id, (SELECT max(duration_ns) FROM run), 'unrecorded', NULL"

/* No successor ended the outage, or a fault ended first. %s: the kinds that end a process, which
 * cannot return as the leader. */
#define DOUBTFUL_OUTAGES                                                                           \
    OF_OLD_RUNS("outage o") " AND number > 0 AND (" NO_WIN_DURING("o")                             \
    " OR EXISTS (SELECT 1 FROM fault f WHERE f.run_id = id AND f.kind NOT IN (%s)"                 \
    " AND f.end_ns > f.begin_ns AND f.end_ns BETWEEN o.begin_ns AND o.end_ns))"

/* Some leaders stay usable while they are lost, so there is no outage. %s: the kinds that silence a
 * node. 0.1.0 stored no outages, so there the fault may have any target. */
#define DOUBTFUL_FAULTS                                                                            \
    OF_OLD_RUNS("fault f") " AND f.kind IN (%s) AND" NO_WIN_DURING("f")                            \
    " AND (version GLOB '0.1.*' OR EXISTS (SELECT 1 FROM leadership l WHERE l.run_id = id"         \
    " AND f.begin_ns BETWEEN l.begin_ns AND l.end_ns"                                              \
    " AND instr(' ' || f.target || ' ', ' ' || l.node || ' ') > 0))"

#define OPEN_FAILOVERS_WITHOUT_OUTAGE                                                              \
    OF_OLD_RUNS("election e") " AND e.outcome = 'open' AND vacant_ns IS NOT NULL"                  \
    " AND NOT EXISTS (SELECT 1 FROM outage o WHERE o.run_id = id AND o.end_ns = duration_ns)"

#define RECORDED_LOSSES                                                                            \
    "SELECT run_id, end_ns - begin_ns AS length_ns, outcome AS ending, entry"                      \
    " FROM conclave_leader_loss"
#define WITH_RUNS(losses) "(" losses ") CROSS JOIN run ON id = run_id WHERE length_ns IS NOT NULL"

#define ALL_LOSSES                                                                                 \
    RECORDED_LOSSES                                                                                \
    " UNION ALL SELECT run_id, decided_ns - vacant_ns, 'successor', NULL"                          \
    OF_OLD_RUNS("election e") " AND e.outcome = 'won'"                                             \
    OF_UNKNOWN_LENGTH DOUBTFUL_OUTAGES                                                             \
    OF_UNKNOWN_LENGTH DOUBTFUL_FAULTS                                                              \
    OF_UNKNOWN_LENGTH OPEN_FAILOVERS_WITHOUT_OUTAGE
/* clang-format on */

/* The kinds of faults with one of these effects, as a list for SQL. */
static char *kinds_with(unsigned effects)
{
    sqlite3_str *list = sqlite3_str_new(NULL);
    sqlite3_str_appendall(list, "''");
    for (size_t i = 0; fault_kinds[i] != NULL; i++)
        if ((fault_kinds[i]->effects & effects) != 0)
            sqlite3_str_appendf(list, ", %Q", fault_kinds[i]->name);
    return sqlite3_str_finish(list);
}

struct selection select_losses(struct database *d, struct stored_loss *row, struct failure *failure)
{
    selected_columns columns = {INTO(&row->time.run, "run_id"),
                                INTO(&row->time.seed, "seed"),
                                INTO(&row->time.value, "max(length_ns, 0) / 1e9"),
                                INTO(&row->time.open, "ending IS NOT 'successor'"),
                                INTO(&row->has_returned, "ending IS 'returned'"),
                                INTO(&row->is_unrecorded, "ending IS 'unrecorded'"),
                                INTO(&row->entry, "entry")};
    /* The long query is costly even if it finds nothing. */
    bool has_old_runs = false;
    selected_columns any = {INTO(&has_old_runs, "1")};
    if (!selection_first(selection_open(d, any, ALL_RUNS, failure, "run WHERE " IS_OLD)))
        return (struct selection){.failure = failure};
    if (!has_old_runs)
        return selection_open(d, columns, ALL_RUNS, failure, WITH_RUNS(RECORDED_LOSSES));
    char *ending = kinds_with(FAULT_CRASHES | FAULT_SHUTS_DOWN);
    char *silencing = kinds_with(FAULT_CUTS | FAULT_HOLDS | FAULT_PAUSES);
    const struct selection losses
        = selection_open(d, columns, ALL_RUNS, failure, WITH_RUNS(ALL_LOSSES), ending, silencing);
    sqlite3_free(ending);
    sqlite3_free(silencing);
    return losses;
}

#define WINS(condition)                                                                            \
    "SELECT run_id, ifnull(vacant_ns, started_ns) AS since, 1 AS amount FROM election"             \
    " WHERE outcome = 'won' AND " condition
#define TIMES_OF(table)                                                                            \
    "SELECT run_id, begin_ns AS since, (end_ns - begin_ns) / 1e9 AS amount FROM " table            \
    " WHERE number > 0"

bool select_parts(struct database *d, const char *metric, struct stored_part *row,
                  struct selection *parts, struct failure *failure)
{
    static const struct {
        const char *metric, *parts;
    } sums[] = {
        {"elections", WINS("trigger <> 'startup'")},
        {"leader_changes", WINS("trigger <> 'startup' AND winner IS NOT previous_leader")},
        {"false_failovers", WINS("false_failover = 1")},
        {"spurious_elections", WINS("trigger = 'timeout'")},
        {"downtime.total", TIMES_OF("outage")},
        {"write_outage.total", TIMES_OF("conclave_write_outage")},
    };
    selected_columns columns
        = {INTO(&row->run, "run_id"), INTO(&row->seed, "seed"), INTO(&row->amount, "amount"),
           INTO(&row->left_ns, "duration_ns - since")};
    for (size_t i = 0; i < sizeof sums / sizeof *sums; i++)
        if (strcmp(metric, sums[i].metric) == 0) {
            *parts = selection_open(d, columns, ALL_RUNS, failure,
                                    "(%s) CROSS JOIN run ON id = run_id", sums[i].parts);
            return true;
        }
    return false;
}

struct selection select_believers(struct database *d, struct stored_value *row,
                                  struct failure *failure)
{
    selected_columns columns = {
        INTO(&row->run, "run_id"), INTO(&row->seed, "seed"),
        INTO(&row->value, "sum(CASE name WHEN 'leader_overlap_time' THEN value ELSE -value END)")};
    return selection_open(
        d, columns, ALL_RUNS, failure,
        "run CROSS JOIN metric ON run.id = run_id WHERE name IN ('leader_overlap_time', "
        "'effective_split_brain_time') GROUP BY run.id ORDER BY run.id");
}

struct selection select_wins(struct database *d, struct stored_wins *row, struct failure *failure)
{
    selected_columns columns
        = {INTO(&row->run, "run_id"), INTO(&row->cause, "cause"), INTO(&row->count, "count(*)"),
           INTO(&row->seconds, "total(decided_ns - started_ns) / 1e9"),
           INTO(&row->messages, "total(messages)")};
    return selection_open(
        d, columns, ALL_RUNS, failure,
        "(SELECT run_id, started_ns, decided_ns, messages,"
        " CASE WHEN trigger = 'takeover' THEN %d WHEN trigger = 'transfer' THEN %d"
        " WHEN trigger = 'timeout' AND NOT (" ELECTION_IS_FAILOVER ") THEN %d ELSE %d END AS cause"
        " FROM election e WHERE outcome = 'won' AND trigger IS NOT 'startup')"
        " GROUP BY run_id, cause",
        WON_TAKEOVER, WON_TRANSFER, WON_SPURIOUS, WON_FAILOVER);
}

bool select_usual_metric(struct database *d, const char **metric, struct failure *failure)
{
    struct stored_value value;
    struct selection values = select_values(d, *metric, &value, failure);
    if (!selection_next(&values))
        *metric = earlier_substitute(*metric);
    return selection_close(&values);
}

bool select_stale_writes(struct database *d, int64_t run, double *count, struct failure *failure)
{
    selected_columns columns = {INTO(count, "total(value)")};
    return selection_first(selection_open(d, columns, run, failure,
                                          "metric WHERE run_id = ?1 AND name = 'stale_writes'"));
}

struct selection select_metrics(struct database *d, int64_t run, struct stored_metric *row,
                                struct failure *failure)
{
    selected_columns columns = {INTO(&row->name, "name"), INTO(&row->value, "value")};
    return selection_open(d, columns, run, failure, "metric WHERE run_id = ?1");
}

struct selection select_expectations(struct database *d, struct stored_expectation *row,
                                     struct failure *failure)
{
    selected_columns columns = {INTO(&row->run, "run_id"),
                                INTO(&row->seed, "seed"),
                                INTO(&row->text, WITH_PRESENT_NAMES("text")),
                                INTO(&row->passed, "passed"),
                                INTO(&row->undecided, "passed IS NULL"),
                                INTO(&row->measured, "measured IS NOT 0"),
                                INTO(&row->has_value, "value IS NOT NULL"),
                                INTO(&row->value, "value"),
                                INTO(&row->sometimes, "sometimes IS 1"),
                                INTO(&row->knows_kind, "sometimes IS NOT NULL")};
    return selection_open(d, columns, ALL_RUNS, failure,
                          "run CROSS JOIN expectation ON run.id = run_id ORDER BY run.id");
}

struct selection select_endings(struct database *d, struct stored_ending *row,
                                struct failure *failure)
{
    selected_columns columns
        = {INTO(&row->run, "id"), INTO(&row->seed, "seed"),
           INTO(&row->broken, "id IN (SELECT run_id FROM violation)"),
           INTO(&row->limited, "outcome NOT IN ('completed', 'observed', 'broken_rule')")};
    return selection_open(d, columns, ALL_RUNS, failure, "run");
}
