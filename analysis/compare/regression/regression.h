/* Compares new runs with old ones: what got better, and what got worse? match.c pairs the variants,
 * changes.c lists their changed settings, trial.c checks that they met the same trial, and
 * regression.c, shares.c and rates.c judge them. */
#ifndef CONCLAVE_COMPARE_REGRESSION_H
#define CONCLAVE_COMPARE_REGRESSION_H

#include "analysis/base/junit.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text_list.h"
#include "analysis/checks/checks.h"
#include "analysis/rate/rule.h"
#include "scenarios/language/text/arena.h"
#include "sim/metrics.h"

#define REGRESSION_TOLERANCE 0.1
#define REGRESSION_FAILOVER "failover_time.p50"
#define REGRESSION_RATE "false_failovers_per_day" /* the estimate; no stored metric */
#define REGRESSION_CHANGES_MAX 8u                 /* in one list of the text; JSON has all */
#define REGRESSION_MORE_CHANGES "Changed: %zu more; --json lists all."

enum regression_side { SIDE_OLD, SIDE_NEW, SIDE_COUNT };

struct regression_request {
    const char *paths[SIDE_COUNT];
    const char *const *variants; /* ends with NULL; NULL: all variants */
    const char *const *metrics;
    unsigned metric_count; /* 0: safety, outages and elections */
    double tolerance;      /* a share of the old value */
    bool is_warned;        /* --strict has found a warning about the new file */
    bool is_at_limit;      /* the limit of events allows no more runs */
    struct rate_work rate_work;
    /* If the databases hold fresh runs of two files: these, and the settings of the new one. */
    const char *files[SIDE_COUNT];
    struct text_list set;
};

enum shift {
    SHIFT_WORSE,
    SHIFT_UNCLEAR, /* neither worse nor shown to be no worse */
    SHIFT_BETTER,
    SHIFT_SAME,
    SHIFT_NOT_COMPARED,
    SHIFT_COUNT
};

/* One metric of one variant. */
struct regression_metric {
    const char *name;
    enum metric_unit unit;
    double values[SIDE_COUNT];  /* NAN: no run has a value */
    double open[SIDE_COUNT];    /* share of the runs whose value is only a lower bound */
    bool is_absent[SIDE_COUNT]; /* no run had such an outage, and the test took that for 0 */
    bool is_share;              /* of the runs; not a stored metric */
    /* Of an objective: its verdicts, which know the period of a rate. The old one can be NULL. */
    const struct objective_verdict *objectives[SIDE_COUNT];
    const struct rate *rates[SIDE_COUNT]; /* of REGRESSION_RATE; the databases own them */
    struct rate_limit rate_limit;         /* the same */
    bool is_of_expectation;               /* the share of runs that fail one */
    bool is_after_end;   /* the share of runs that are unsafe by the end of their tail */
    const char *problem; /* of a share: the safety problem of these runs; or NULL */
    /* The share of runs that end in an outage. The test has compared `lengths` instead: the mean of
     * each run's longest outage, simulated to its end. */
    bool is_by_length;
    double lengths[SIDE_COUNT];

    struct measurement_change change;
    enum shift shift;
    /* It is not compared, but fails no test. That holds for a gain that may mislead, for a cluster
     * that works now and did not before, and for an undecided REGRESSION_RATE. */
    bool is_excused;
    const char *reason; /* of the shift, if the values do not show it; or NULL */
    int64_t worst_run;  /* of the new database; or 0 */
};

/* A variant's runs in one database. */
struct regression_runs {
    uint32_t group; /* GROUP_NONE: the old database lacks the variant */
    uint64_t count, leaderless;
    bool has_clients;
};

/* A setting, with its key as for --set; or an input file, with its digests. */
struct regression_change {
    const char *key;
    const char *values[SIDE_COUNT]; /* NULL: that side does not set it */
};

/* What decides how a run of the new scenario can be made longer. */
struct regression_schedule {
    sim_ns duration, settle;
    bool has_chaos;
};

struct regression_variant {
    const char *label; /* scenario and variant, without control characters */
    struct regression_runs runs[SIDE_COUNT];
    struct regression_metric *metrics;
    unsigned metric_count;
    const char *untested;   /* by the new runs, in sentences; or "" */
    const char *difference; /* between the trials, as "`faults` and `workload`"; or NULL */
    bool has_lost_faults;   /* the new scenario has other faults, and fewer of them */
    bool is_biased;         /* more of the new runs than before did not test everything */

    bool knows_changes; /* both scenarios can be rebuilt; otherwise the rest is zero */
    struct regression_change *changes;
    unsigned change_count;
    struct regression_schedule schedule;
    bool lacks_lock_requests; /* the workload of the old scenario is no `lock` */
    bool has_other_fault_data;
};

struct regression {
    struct regression_request request; /* its texts are borrowed */
    struct database *databases[SIDE_COUNT];
    struct run_groups groups[SIDE_COUNT];
    struct contenders contenders[SIDE_COUNT];
    const struct objective_verdicts *objectives[SIDE_COUNT]; /* one for each group */
    const struct ledger *ledgers[SIDE_COUNT];                /* the same */
    struct arena arena;                  /* for the variants and their successors */
    struct regression_variant *variants; /* one for each group of the new database */
    uint32_t variant_count;
    uint32_t *successors; /* the variant of each group of the old database */

    const char *missing[SIDE_COUNT]; /* see missing_runs_read() */
    unsigned shifts[SHIFT_COUNT];    /* number of metrics with each result */
    unsigned excused;                /* of those that are not compared */
    const char *dropped_objective;   /* one that only the old runs have; or NULL */
    struct junit_case check; /* with a `failure`: why a sweep of the new file has status 1 */
};

/* Reads both databases and judges all metrics. False: *failure says why. A variant that only the
 * old database has is a user error. Call regression_close() in any case. */
bool regression_read(struct regression *r, const struct regression_request *request,
                     struct failure *failure);
void regression_close(struct regression *r);

/* The verdict on the goals of the new runs, without reading them again. It borrows from `r`. */
struct checks regression_checks(const struct regression *r, struct check_rules rules,
                                struct arena *arena);

/* Whether a metric is unclear or not compared, and not excused; or the new runs did not test
 * everything. */
bool regression_is_undecided(const struct regression *r);

/* Whether a scenario with other faults guards less, by the mean number of faults in a run. */
bool regression_has_lost_faults(const double faults[SIDE_COUNT]);

/* Where the data files of two scenarios differ. */
struct regression_data {
    bool in_settings;
    bool in_faults; /* a file that only the faults read has other contents */
};
struct regression_data regression_compare_data(const struct scenario *old,
                                               const struct scenario *new);

/* ---- For regression_read() ------------------------------------------------------------------- */

/* Makes `variants` and `successors` from the groups. */
bool regression_match(struct regression *r, struct failure *failure);
/* Appends the settings in which two scenarios differ to the variant's `changes`. */
void regression_list_changes(struct arena *arena, const struct scenario *old,
                             const struct scenario *new, struct regression_variant *v);
/* Sets the variant's `changes`, and the fields behind them. */
bool regression_find_changes(struct regression *r, struct regression_variant *v,
                             struct failure *failure);
/* The version and build that made the runs of one side, which must have some. */
const char *regression_version(const struct regression *r, const struct regression_variant *v,
                               unsigned side);
/* The first contenders_doubt() of the variant's two sides; or NULL. */
const char *regression_doubt(const struct regression *r, const struct regression_variant *v);
/* Sets the variant's `difference` and `has_lost_faults`. */
bool regression_compare_trials(struct regression *r, struct regression_variant *v,
                               struct failure *failure);
/* Sets the metric's change and shift. */
void regression_test(const struct regression *r, struct regression_metric *f,
                     const struct measurement *new, const struct measurement *old);
/* Adds the shares of runs to the metrics of all variants, and sets `is_biased`. */
bool regression_judge_shares(struct regression *r, struct failure *failure);
/* After all other metrics are judged: adds REGRESSION_RATE if it has crossed the limit, risen above
 * it, or is undecided at a shorter timeout; and excuses the outages that its repair costs. */
bool regression_judge_rate(struct regression *r, struct regression_variant *v,
                           struct failure *failure);
/* The variant's runs on one side; NULL if that database lacks the variant. */
const struct contender *regression_contender(const struct regression *r,
                                             const struct regression_variant *v, unsigned side);
/* The first metric of a name stays. */
void regression_add(struct regression *r, struct regression_variant *v,
                    struct regression_metric metric);
/* Lets a rule decide instead of the test. */
void regression_decide(struct regression_metric *f, enum shift shift, const char *reason);

/* ---- The result ------------------------------------------------------------------------------ */

/* Whether every variant has this change. */
bool regression_all_have(const struct regression *r, const struct regression_change *c);
/* Appends the options with which `run` repeats the new side. */
void regression_put_options(const struct regression_request *request, FILE *words);
/* The command for a metric that has a `worst_run`. */
const char *regression_repeat(const struct regression *r, const struct regression_variant *v,
                              const struct regression_metric *f, struct arena *arena);

/* "1.12 s", "none" or "-" */
struct phrase regression_value_text(const struct regression_metric *f, enum regression_side side);
/* "Changed: KEY is NEW, and was OLD", and then `end`. */
const char *regression_change_line(const struct regression_change *c, const char *end,
                                   struct arena *arena);

/* The writers keep their texts in the arena. */
void regression_write_text(const struct regression *r, bool markdown, struct arena *arena,
                           FILE *out);
/* The command that repeats the worst run of the first metric that is worse, or else unclear; or
 * NULL. */
const char *regression_next(const struct regression *r, struct arena *arena);
void regression_write_json(const struct regression *r, bool passed, struct arena *arena, FILE *out);
/* Adds a test case for each metric. */
void regression_add_cases(const struct regression *r, struct junit *tests);

#endif
