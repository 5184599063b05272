/* What the runs of one row of the table have shown. */
#ifndef CONCLAVE_EXPLAIN_CHANGES_SAMPLE_H
#define CONCLAVE_EXPLAIN_CHANGES_SAMPLE_H

#include "analysis/explain/changes/named_leader.h"
#include "analysis/problems/problem_table.h"
#include "analysis/runner/batch.h"

#define SETUP_EVENTS 500 /* a run takes as long to begin and to evaluate */

/* X(NAME, metric, unit, the two lines of its heading), in the order of the columns. */
#define FIGURES(X)                                                                                 \
    X(VIOLATIONS, "safety_violations", UNIT_COUNT, "", "violations")                               \
    X(SPLIT_BRAIN, "effective_split_brain_time", UNIT_SECONDS, "split", "brain")                   \
    X(STALE_WRITES, "stale_writes", UNIT_COUNT, "stale", "writes")                                 \
    X(DOUBLE_GRANTS, "double_grants", UNIT_COUNT, "double", "grants")                              \
    X(LOST_WRITES, "lost_writes", UNIT_COUNT, "lost", "writes")                                    \
    X(STORMS, "storms", UNIT_COUNT, "", "storms")                                                  \
    X(STALE_LEADER, "split_brain_time", UNIT_SECONDS, "stale", "leader")                           \
    X(AVAILABILITY, "availability", UNIT_RATIO, "", LABEL_AVAILABILITY)                            \
    X(DOWNTIME, "downtime.total", UNIT_SECONDS, "", LABEL_DOWNTIME)                                \
    X(LONGEST_OUTAGE, "downtime.max", UNIT_SECONDS, "longest", "outage")                           \
    X(WRITE_OUTAGE, "write_outage.total", UNIT_SECONDS, "write", "outage")                         \
    X(LEADER_CHANGES, "leader_moves", UNIT_COUNT, "leader", "changes")                             \
    X(SPURIOUS, "needless_elections", UNIT_COUNT, "spurious", "elections")                         \
    X(WITHOUT_CRASH, "elections_without_crash", UNIT_COUNT, "elections", "without a crash")        \
    X(FAILOVER, "failover_time.mean", UNIT_SECONDS, "", "failover")

#define FIGURE_ENUM(name, metric, unit, top, bottom) FIGURE_##name,
enum change_figure { FIGURES(FIGURE_ENUM) FIGURE_COUNT };
#undef FIGURE_ENUM

struct change_metric {
    const char *name;
    enum metric_unit unit;
    const char *heading[2];
};
extern const struct change_metric change_metrics[FIGURE_COUNT];

/* All zero: no runs. */
struct change_sample {
    unsigned runs;
    uint64_t events;
    double sums[FIGURE_COUNT];
    unsigned measured[FIGURE_COUNT], nonzero[FIGURE_COUNT]; /* so many runs */
    unsigned marks[TOPIC_COUNT];
    unsigned missed_faults; /* entries that often had no target, in all runs together */
    unsigned ends_down;     /* runs that end during an outage */
    uint32_t lower_bounds;  /* bits of the figures that the end of a run has cut short */
    uint64_t failed;        /* bit i: expectation i has failed in a run */
    node_id leader;         /* of the latest run, at the time of change_setup.named */
    unsigned named_leads;   /* runs in which that is the named node */
    bool is_cut;            /* a further run did not reach its end */
    struct problems problems;
    struct problem_sums summary;
};

/* What the runs of a table share. */
struct change_setup {
    sim_ns timeout;  /* of the scenario as written; it decides the marks of all rows */
    uint64_t seed;   /* the first */
    uint64_t events; /* that are left */
    struct failure *failure;
    struct named_leader named; /* in the explained run */
};

/* False: *setup->failure says why. The same holds for change_sample_extend(). */
bool change_sample_add(struct change_sample *sample, const struct run_record *record,
                       const struct change_setup *setup);
/* Runs the next seeds, until the sample has so many runs or is cut. */
bool change_sample_extend(struct change_sample *sample, const struct scenario *scenario,
                          unsigned runs, struct change_setup *setup);

/* Of the runs that have a value; NAN if none has. */
double change_sample_mean(const struct change_sample *sample, enum change_figure figure);
/* The sum of all runs, so that less is better: of the availability, what it lacks. */
double change_sample_cost(const struct change_sample *sample, enum change_figure figure);

#endif
